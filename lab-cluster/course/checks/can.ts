// `can`: RBAC allows a user to do something.
import type { PolicyRule } from '../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { allows } from '../../apiserver/authz/rules.ts';
import type { Binding } from '../../apiserver/authz/subject-index.ts';
import type { Cluster } from '../../lab/cluster-types.ts';
import { defineCheck } from '../check.ts';
import { namedKind, unknownKind } from '../selection.ts';

export const can = defineCheck({
  key: 'can',
  read(reader) {
    const verb = reader.requiredText('can') ?? '';
    const [word = '', subresource = ''] = (reader.requiredText('resource') ?? 'pods').split('/');
    const kind = namedKind(word);
    if (kind === undefined) reader.addProblem('resource', unknownKind(word));
    const name = reader.requiredText('as') ?? '';
    const account = /^system:serviceaccount:([^:]+):/.exec(name)?.[1];
    const own = account === undefined ? [] : ['system:serviceaccounts', `system:serviceaccounts:${account}`];
    const user = { name, groups: [...reader.texts('groups'), ...own, 'system:authenticated'] };
    const written = reader.text('namespace') ?? 'default';
    const namespace = written === '*' || kind?.namespaced !== true ? '' : written;
    const target = { group: kind?.group ?? '', resource: kind?.plural ?? '', subresource, namespace, name: reader.text('name') ?? '' };
    return { user, verb, isResource: true, ...target, path: '', fieldSelector: '' };
  },
  test(written, { cluster }) {
    const { store } = cluster.parts;
    const isClusterWide = store.catalog.kindOfCollection(`${written.resource}.${written.group}`)?.namespaced === false;
    const access = isClusterWide ? { ...written, namespace: '' } : written;
    const { user, verb, resource, subresource, namespace } = access;
    const local = store.listAt<Binding>('rolebindings').filter(({ metadata }) => metadata.namespace === namespace);
    const own = [...store.listAt<Binding>('clusterrolebindings'), ...local].filter(({ metadata, subjects = [] }) =>
      subjects.some(({ kind, name, namespace: home = metadata.namespace }) =>
        kind === 'Group' ? user.groups.includes(name) : user.name === (kind === 'User' ? name : `system:serviceaccount:${home}:${name}`),
      ),
    );
    const holds = own.some((binding) => rulesOf(cluster, binding).some((rule) => allows(rule, access)));
    const what = `${verb} ${resource}${subresource === '' ? '' : `/${subresource}`}`;
    return { holds, text: `${user.name} ${holds ? 'may' : 'may not'} ${what} in ${namespace === '' ? 'the whole cluster' : namespace}.` };
  },
});

function rulesOf(cluster: Cluster, { metadata, roleRef }: Binding): readonly PolicyRule[] {
  const path = roleRef.kind === 'Role' ? `roles/${metadata.namespace}/${roleRef.name}` : `clusterroles/${roleRef.name}`;
  return (cluster.objectAt(path) as (KubeObject & { readonly rules?: readonly PolicyRule[] }) | undefined)?.rules ?? [];
}
