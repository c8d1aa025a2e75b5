// `can`: RBAC allows a user to do something. `mayOnly`: it allows nothing else.
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { allows } from '../../../components/apiserver/authz/rules.ts';
import type { Binding } from '../../../components/apiserver/authz/subject-index.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { defineCheck } from '../check.ts';
import { namedKind, unknownKind } from '../selection.ts';

interface User {
  readonly name: string;
  readonly groups: readonly string[];
}

/** What the default bindings of a cluster give to all users or all ServiceAccounts. */
const OF_EVERY_USER = /^create selfsubject(?:access|rules)?reviews$|^(?:get|list|watch) clustertrustbundles$/;

export const can = defineCheck({
  key: 'can',
  read(reader) {
    const verb = reader.requiredText('can') ?? '';
    const [word = '', subresource = ''] = (reader.requiredText('resource') ?? 'pods').split('/');
    const kind = namedKind(word);
    if (kind === undefined) reader.addProblem('resource', unknownKind(word));
    const user = readUser(reader);
    const written = reader.text('namespace') ?? 'default';
    const namespace = written === '*' || kind?.namespaced !== true ? '' : written;
    const target = {
      group: kind?.group ?? '',
      resource: kind?.plural ?? '',
      subresource,
      namespace,
      name: reader.text('name') ?? '',
    };
    return { user, verb, isResource: true, ...target, path: '', fieldSelector: '' };
  },
  test(written, { cluster }) {
    const { store } = cluster.parts;
    const isClusterWide = store.catalog.kindOfCollection(`${written.resource}.${written.group}`)?.namespaced === false;
    const access = isClusterWide ? { ...written, namespace: '' } : written;
    const { user, verb, resource, subresource, namespace } = access;
    const own = bindingsOf(cluster, user).filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace);
    const holds = own.some((binding) => rulesOf(cluster, binding).some((rule) => allows(rule, access)));
    const what = `${verb} ${resource}${subresource === '' ? '' : `/${subresource}`}`;
    const action = `${what} in ${namespace === '' ? 'the whole cluster' : namespace}`;
    const [actual, wanted] = holds ? ['allowed', 'denied'] : ['denied', 'allowed'];
    const about = `${action}${access.name === '' ? '' : ` (only ${access.name})`}, as ${user.name}`;
    return { holds, text: `${user.name} ${holds ? 'may' : 'may not'} ${action}.`, miss: { about, wanted, actual } };
  },
});

export const mayOnly = defineCheck({
  key: 'mayOnly',
  read(reader) {
    const resources = reader.texts('resources').map((written) => {
      const [word = '', ...subresource] = written.split('/');
      const kind = namedKind(word);
      if (kind === undefined) reader.addProblem('resources', unknownKind(word));
      return [kind?.plural, ...subresource].join('/');
    });
    return {
      verbs: reader.texts('mayOnly'),
      resources,
      user: readUser(reader),
      namespace: reader.text('namespace') ?? 'default',
    };
  },
  test({ verbs, resources, user, namespace }, { cluster }) {
    for (const binding of bindingsOf(cluster, user)) {
      const place = binding.metadata.namespace;
      const isInside = namespace === '*' || place === namespace;
      const isWithin = (verb: string, resource: string): boolean =>
        isInside && verbs.includes(verb) && (resources.length === 0 ? resource !== '*' : resources.includes(resource));
      for (const rule of rulesOf(cluster, binding)) {
        const rights = (rule.resources ?? []).flatMap((resource) => rule.verbs.map((verb) => ({ verb, resource })));
        const more = rights.find(
          ({ verb, resource }) => !isWithin(verb, resource) && !OF_EVERY_USER.test(`${verb} ${resource}`),
        );
        if (more === undefined) continue;
        const extra = `also ${more.verb} ${more.resource} in ${place ?? 'the whole cluster'}`;
        const allowed = `only ${verbs.join(', ')}${resources.length === 0 ? '' : ` on ${resources.join(', ')}`}${namespace === '*' ? '' : ` in ${namespace}`}`;
        const actual = `${extra}, through ${binding.kind} ${binding.metadata.name}`;
        const miss = {
          about: `the permissions of ${user.name}`,
          wanted: verbs.length === 0 ? 'none' : allowed,
          actual,
        };
        return { holds: false, text: `${user.name} may ${extra}.`, miss };
      }
    }
    return { holds: true, text: `${user.name} has no other permissions.` };
  },
});

function readUser(reader: FieldReader): User {
  const name = reader.requiredText('as') ?? '';
  const account = /^system:serviceaccount:([^:]+):/.exec(name)?.[1];
  const own = account === undefined ? [] : ['system:serviceaccounts', `system:serviceaccounts:${account}`];
  return { name, groups: [...reader.texts('groups'), ...own, 'system:authenticated'] };
}

/** In all namespaces. */
function bindingsOf({ parts: { store } }: Cluster, user: User): readonly Binding[] {
  return [...store.listAt<Binding>('clusterrolebindings'), ...store.listAt<Binding>('rolebindings')].filter(
    ({ metadata, subjects = [] }) =>
      subjects.some(({ kind, name, namespace: home = metadata.namespace }) =>
        kind === 'Group'
          ? user.groups.includes(name)
          : user.name === (kind === 'User' ? name : `system:serviceaccount:${home}:${name}`),
      ),
  );
}

function rulesOf(cluster: Cluster, { metadata, roleRef }: Binding): readonly PolicyRule[] {
  const path = roleRef.kind === 'Role' ? `roles/${metadata.namespace}/${roleRef.name}` : `clusterroles/${roleRef.name}`;
  return (cluster.objectAt(path) as (KubeObject & { readonly rules?: readonly PolicyRule[] }) | undefined)?.rules ?? [];
}
