// Says which permissions users have gained or lost. It compares all their rules, because another binding may grant the
// same.
import type { PolicyRule, Subject } from '../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { compacted, uncovered } from '../../../components/apiserver/authz/covers.ts';
import { type Binding, subjectId } from '../../../components/apiserver/authz/subject-index.ts';
import { listsBy } from '../../../pictures/layout/lists.ts';
import { pathOf } from '../owners.ts';
import { distinct, say, strong } from '../wording.ts';
import type { Change } from './change.ts';
import type { Comparison, ObjectEdit } from './comparison.ts';

const ROLES = ['roles', 'clusterroles'];
const BINDINGS = ['rolebindings', 'clusterrolebindings'];
const MAX_SUBJECTS = 10;
/** The server checks these resources, although it stores none of them. */
const OUTSIDE_CATALOG = /^(?:users|groups|uids|userextras|signers)\.|metrics\.k8s\.io$/;
const NOTE = 'RBAC applies from the next request on. Permissions add up, and no rule denies.';

type AnyRole = KubeObject & { readonly rules?: readonly PolicyRule[] | null };

interface Grants {
  readonly bindings: readonly Binding[];
  readonly roles: ReadonlyMap<string, AnyRole>;
}

export function permissionChanges(comparison: Comparison): readonly Change[] {
  const edits = [...BINDINGS, ...ROLES].flatMap((plural) => comparison.edits(plural));
  const own = edits.filter(({ isUsers }) => isUsers);
  if (own.length === 0) return [];
  const path = ({ kind, metadata }: KubeObject): string => pathOf(comparison.source, { ...metadata, kind });
  const grantsOf = (when: 'before' | 'after'): Grants => ({
    bindings: BINDINGS.flatMap((plural) => comparison[when]<Binding>(plural)),
    roles: new Map(ROLES.flatMap((plural) => comparison[when]<AnyRole>(plural)).map((role) => [path(role), role])),
  });
  const [before, after] = [grantsOf('before'), grantsOf('after')];
  const edited = new Set(edits.map(({ object }) => object));
  const affected = [...before.bindings, ...after.bindings].filter(
    (binding) => edited.has(path(binding)) || edited.has(rolePath(binding)),
  );
  const holders = affected.flatMap((binding) => (binding.subjects ?? []).map((subject) => ({ binding, subject })));
  const unique = new Map(
    holders.map((each) => [
      [each.binding.metadata.namespace, subjectId(each.subject, each.binding.metadata.namespace)].join(),
      each,
    ]),
  );
  const changes = [...unique.values()].slice(0, MAX_SUBJECTS).flatMap(({ binding, subject }) => {
    const { namespace } = binding.metadata;
    const [had, has] = [rulesOf(before, subject, namespace), rulesOf(after, subject, namespace)];
    return (['gained', 'lost'] as const).flatMap((type): readonly Change[] => {
      const differing = type === 'gained' ? uncovered(had, has) : uncovered(has, had);
      const rules = differing.filter((rule) => isEffective(comparison, rule, namespace));
      if (rules.length === 0) return [];
      const scope = namespace === undefined ? 'cluster-wide' : `in namespace ${namespace}`;
      const isNarrowed = type === 'gained' && namespace !== undefined && binding.roleRef.kind === 'ClusterRole';
      const limit = isNarrowed ? ' A RoleBinding grants a ClusterRole only there.' : '';
      const may = `may ${type === 'gained' ? 'now' : 'no longer'} ${rulesText(rules, binding)}`;
      const sentence = say`${strong(`${subject.kind} ${subject.name}`)} ${may} ${scope}.${limit}`;
      return [
        {
          about: 'permissions',
          type,
          weight: 'effect',
          objects: [path(binding), rolePath(binding)],
          sentence,
          note: NOTE,
        },
      ];
    });
  });
  if (changes.length > 0) return changes;
  return own.slice(0, 1).map((edit) => {
    const sentence = say`No permission has changed: ${whyUnchanged(comparison, edit, affected, after)}.`;
    return { about: 'permissions', type: 'unchanged', weight: 'remark', objects: [edit.object], sentence, note: NOTE };
  });
}

function rolePath({ roleRef, metadata }: Binding): string {
  return roleRef.kind === 'Role' ? `roles/${metadata.namespace}/${roleRef.name}` : `clusterroles/${roleRef.name}`;
}

/** Simplified: only a certificate or token names a user's own groups, so what they grant does not count. */
function rulesOf({ bindings, roles }: Grants, subject: Subject, namespace: string | undefined): readonly PolicyRule[] {
  const ofAccount =
    subject.kind === 'ServiceAccount'
      ? ['system:serviceaccounts', `system:serviceaccounts:${subject.namespace || namespace}`]
      : [];
  const ids = new Set([
    subjectId(subject, namespace),
    ...['system:authenticated', ...ofAccount].map((group) => `Group ${group}`),
  ]);
  return bindings
    .filter(({ metadata }) => metadata.namespace === undefined || metadata.namespace === namespace)
    .filter(({ subjects, metadata }) => subjects?.some((each) => ids.has(subjectId(each, metadata.namespace))))
    .flatMap((binding) => roles.get(rolePath(binding))?.rules ?? []);
}

function rulesText(parts: readonly PolicyRule[], { roleRef }: Binding): string {
  const byVerbs = listsBy(compacted(parts), ({ verbs }) =>
    verbs.includes('*') ? 'do anything with' : listed(distinct(verbs), 8),
  );
  const target = ({ apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] }: PolicyRule): string => {
    if (resources.includes('*'))
      return apiGroups.includes('*') ? 'all resources' : `all resources of the group "${apiGroups.join()}"`;
    return [
      ...resources,
      ...nonResourceURLs.map((url) => `the path ${url}`),
      ...resourceNames.map((name) => `named ${name}`),
    ].join(' ');
  };
  if (uncovered(parts, [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }]).length === 0) return 'do everything';
  if (byVerbs.size > 2) return `use ${counted(parts.length, 'permission')} of ${roleRef.kind} ${roleRef.name}`;
  const targets = (rules: readonly PolicyRule[]): string =>
    rules.length > 4 ? `${rules.length} kinds of resources` : listed(distinct(rules.map(target)));
  return [...byVerbs].map(([verbs, rules]) => `${verbs} ${targets(rules)}`).join(', or ');
}

/**
 * A rule grants nothing if it misspells a resource, has the wrong group, or names a cluster-wide kind in a RoleBinding.
 */
function isEffective(
  { source }: Comparison,
  { apiGroups = [], resources = [] }: PolicyRule,
  namespace: string | undefined,
): boolean {
  const [[group = ''], [resource]] = [apiGroups, resources];
  if (resource === undefined) return namespace === undefined;
  const [plural = ''] = resource.split('/');
  if (plural === '*' || OUTSIDE_CATALOG.test(`${plural}.${group}`)) return true;
  const kinds = source.catalog.kinds.filter(
    (kind) => kind.plural === plural && (group === '*' || kind.group === group),
  );
  return kinds.some((kind) => kind.namespaced || namespace === undefined || plural === 'namespaces');
}

function whyUnchanged(
  comparison: Comparison,
  edit: ObjectEdit,
  affected: readonly Binding[],
  { roles }: Grants,
): string {
  const title = comparison.title([edit.object]);
  const binding = affected.at(-1);
  if (binding === undefined) return `no binding refers to ${title}`;
  if (!binding.subjects?.length) return `${binding.kind} ${binding.metadata.name} has no subjects`;
  const role = roles.get(rolePath(binding));
  const named = `${binding.roleRef.kind} ${binding.roleRef.name}`;
  if (role === undefined && edit.object !== rolePath(binding)) return `${title} names ${named}, which does not exist`;
  const idle = uncovered([], role?.rules ?? []).find(
    (rule) => !isEffective(comparison, rule, binding.metadata.namespace),
  );
  if (idle?.resources && !role?.metadata.labels?.['kubernetes.io/bootstrapping'])
    return `${named} names ${idle.resources.join()}, but the group "${idle.apiGroups?.join()}" has no such resource${binding.metadata.namespace ? ' within a namespace' : ''}`;
  return `with all their bindings, the subjects of ${binding.kind} ${binding.metadata.name} may do the same as before`;
}
