// The API server stores any word in a role's rules. A rule with a wrong group, resource or verb grants nothing.
import type { Kind } from '../../../../api/kind.ts';
import { type PolicyRule, RBAC_GROUP } from '../../../../api/rbac/rules-and-subjects.ts';
import { findKind, isServedGroup, kinds } from '../../../../api/registry.ts';
import { nearestName } from '../../../../api/shared/names/nearest-name.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { rows } from '../../note-rows.ts';
import { defineRule } from '../../rule.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';
import type { Hazard } from '../reading/pod-rule.ts';

export interface Role extends KubeObject {
  readonly rules?: readonly PolicyRule[] | null;
}

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];
/** What users take from kubectl or HTTP → the verb that the API server checks. */
const OTHER_VERBS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    read: 'get',
    describe: 'get',
    view: 'get',
    logs: 'get',
    write: 'update',
    put: 'update',
    edit: 'patch',
    apply: 'patch',
    scale: 'patch',
    restart: 'patch',
    post: 'create',
    exec: 'create',
    remove: 'delete',
    all: '*',
  }),
);
/** Resources that roles name although this cluster does not serve them. */
const UNSERVED =
  /^(?:podsecuritypolicies|users|groups|userextras|uids|signers|minions|thirdpartyresources|podpresets|resourceclasses|localsubjectaccessreviews)$/;
/** The API server checks these verbs in the namespace of the binding or the pod, also for a cluster-wide object. */
export const VERBS_WITHIN_NAMESPACE = /^(?:bind|use)$/;

const MAX_FOCUSED_GRANTS = 4;
const byPlural = grouped(kinds, ({ plural }) => [plural]);

type Fault = Pick<Hazard, 'name' | 'path' | 'because' | 'repair' | 'note'>;

const causes = defineWording({
  grantsLess: ({ isUseless }: { isUseless: boolean }) => ({
    state: isUseless ? 'grants nothing' : 'grants less than it seems to',
  }),
  unknownResource: ({
    plural,
    meant,
    path,
    value,
  }: {
    plural: string;
    meant: Kind<KubeObject>;
    path: Path;
    value: string;
  }) => ({
    because: `no resource is called ${plural}; ${meant.plural} exists`,
    repair: replacement({ path }, value, safe(`Write ${value}`)),
  }),
  wrongGroup: (evidence: {
    apiGroups: readonly string[];
    plural: string;
    value: string;
    isAlone: boolean;
    at: Path;
  }) => {
    const { apiGroups, plural, value, isAlone, at } = evidence;
    return {
      because: `the rule has apiGroups [${apiGroups.map((group) => JSON.stringify(group)).join(', ')}], and ${plural} are in ${value === '' ? 'the core group ""' : value}`,
      note: rows(['apiGroups', apiGroups.map((group) => group || '""').join(', ')], ['Should be', [value || '""']]),
      repair: {
        ...safe(`${isAlone ? 'Write' : 'Add the group'} ${JSON.stringify(value)}`),
        edits: [{ op: 'set', path: [...at, 'apiGroups'], value: isAlone ? [value] : [...apiGroups, value] }],
      },
    };
  },
  misnamedCore: ({ group }: { group: string }) => ({
    because: `no API group is called ${group}; pods, Services and Secrets are in the core group ""`,
    repair: safe('Write "", if the rule should cover all of that group, Secrets included'),
  }),
  unknownSubresource: (evidence: { plural: string; subresource: string | undefined; near: string; path: Path }) => {
    const { plural, subresource, near, path } = evidence;
    return {
      because: `${plural} have no subresource ${subresource}; ${near} exists`,
      repair: replacement({ path }, `${plural}/${near}`, safe(`Write ${plural}/${near}`)),
    };
  },
  clusterScoped: ({ plural }: { plural: string }) => ({
    because: `${plural} are cluster-scoped, and a Role grants access only within its namespace`,
    repair: safe('Grant this with a ClusterRole and a ClusterRoleBinding'),
  }),
  joinedVerbs: () => ({
    because: 'several verbs in one item count as one unknown verb',
    repair: safe('Write each verb as a separate item'),
  }),
  unknownVerb: ({ verb, value, path }: { verb: string; value: string; path: Path }) => ({
    because: `the API server never checks the verb ${verb}; such requests need ${value}`,
    repair: replacement({ path }, value, safe(`Write ${value}`)),
  }),
  wildcardName: () => ({
    because: 'resourceNames has no wildcards, so the rule matches only a name with a literal asterisk',
    repair: safe('List the names, or remove resourceNames'),
  }),
});

export const roleRules = defineRule<Finding, Role>({
  kinds: ['Role', 'ClusterRole'],
  find(role, around) {
    // Kubernetes' own roles keep rules for groups that it has removed.
    if (role.metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined || 'aggregationRule' in role) return [];
    const rules = role.rules ?? [];
    const granted = new Set(
      rules.flatMap(({ apiGroups = [], resources = [] }) =>
        apiGroups.flatMap((group) => resources.map((one) => `${group}/${one}`)),
      ),
    );
    const ofResources = rules.flatMap((rule, index) =>
      (rule.resources ?? []).map((_, place) => resourceFault(role, rule, ['rules', index], place, granted)),
    );
    // Manifests often repeat the rules of a ClusterRole in a Role.
    const isRepeated = ({ name, path }: Fault): boolean =>
      name === 'role-cluster-resource' &&
      [role.metadata.name, ...(around.scope === 'files' ? [''] : [])].some((owner) =>
        around.index(clusterGrants).has(`${owner} ${String(valueAt(role, path))}`),
      );
    const faults = [
      ...ofResources.filter((fault) => fault !== undefined).filter((fault) => !isRepeated(fault)),
      ...rules.flatMap((rule, index) => verbFaults(rule, ['rules', index])),
      ...(granted.has('/*') || granted.has('*/*')
        ? []
        : rules.flatMap((rule, index) => misnamedCore(rule, ['rules', index]))),
    ];
    const isUseless = ofResources.length > 0 && !ofResources.includes(undefined);
    const once = new Map(faults.toReversed().map((fault) => [fault.path.join(), fault]));
    return [...once.values()].reverse().map((fault) => ({
      ...fault,
      object: role,
      outcome: isUseless ? 'fails' : 'may-fail',
      ...causes.grantsLess({ isUseless }),
    }));
  },
});

/** `NAME RESOURCE` for the rules of each ClusterRole, and the same without the name. */
function clusterGrants(around: Surroundings): ReadonlySet<string> {
  return new Set(
    around
      .ofKind<Role>('ClusterRole')
      .flatMap(({ metadata, rules }) =>
        (rules ?? []).flatMap(({ resources = [] }) =>
          resources.flatMap((one) => [`${metadata.name} ${one}`, ` ${one}`]),
        ),
      ),
  );
}

/** `v1`, `core` and `apps/v1` are no groups, and `extensions` has no resources any more. */
function isBuiltIn(group: string): boolean {
  return (
    isServedGroup(group) ||
    /^(?:v1|core|extensions|app|rbac|networking|\w+\/v1\w*)$/.test(group) ||
    group === `${RBAC_GROUP}/v1`
  );
}

function resourceFault(
  role: Role,
  rule: PolicyRule,
  at: Path,
  place: number,
  granted: ReadonlySet<string>,
): Fault | undefined {
  const { apiGroups = [], resources = [], verbs } = rule;
  const written = resources[place] ?? '';
  const [plural = '', subresource] = written.split('/');
  if (plural === '*' || UNSERVED.test(plural) || !apiGroups.every((group) => group === '*' || isBuiltIn(group)))
    return undefined;
  const path = [...at, 'resources', place];
  const candidates = byPlural.get(plural);
  const isGranted = (group: string, resource: string): boolean =>
    [group, '*'].some((one) => granted.has(`${one}/${resource}`) || granted.has(`${one}/*`));
  if (candidates === undefined) {
    const similar = [...byPlural.keys()].filter(
      (one) => Math.abs(one.length - plural.length) <= 1 && one.slice(0, 3) === plural.slice(0, 3),
    );
    const meant =
      findKind(plural) ?? byPlural.get(apiGroups.includes('*') ? '' : (nearestName(plural, similar) ?? ''))?.[0];
    const value = meant && [meant.plural, subresource ?? []].flat().join('/');
    if (meant === undefined || value === undefined || isGranted(meant.group, value)) return undefined;
    return { name: 'role-unknown-resource', path, ...causes.unknownResource({ plural, meant, path, value }) };
  }
  const kind = candidates.find(({ group }) => apiGroups.includes(group) || apiGroups.includes('*'));
  const [first] = candidates;
  if (kind === undefined && first !== undefined) {
    if (candidates.some(({ group }) => isGranted(group, written))) return undefined;
    // Roles that read a bit of everything keep such rules from old versions, and their programs do without them.
    const isLeftOver =
      apiGroups.includes('extensions') &&
      granted.size > MAX_FOCUSED_GRANTS &&
      verbs.every((verb) => /^(?:get|list|watch)$/.test(verb));
    if (isLeftOver && !role.metadata.name.includes('ingress')) return undefined;
    const value = first.group;
    const isAlone = resources.every((one) =>
      byPlural.get(one.split('/')[0] ?? '')?.some(({ group }) => group === value),
    );
    return {
      name: 'role-wrong-group',
      path: [...at, 'apiGroups'],
      ...causes.wrongGroup({ apiGroups, plural, value, isAlone, at }),
    };
  }
  if (kind === undefined) return undefined;
  const near =
    subresource === undefined || kind.subresources.includes(subresource)
      ? undefined
      : nearestName(subresource, kind.subresources);
  if (near !== undefined && plural !== 'nodes' && !isGranted(kind.group, `${plural}/${near}`))
    return { name: 'role-unknown-resource', path, ...causes.unknownSubresource({ plural, subresource, near, path }) };
  // A Role can grant access to its own Namespace object.
  const isOwnNamespace = plural === 'namespaces' && verbs.some((verb) => !/^(?:list|watch|create)$/.test(verb));
  if (role.kind !== 'Role' || kind.namespaced || isOwnNamespace || kind.computed === true) return undefined;
  if (verbs.some((verb) => VERBS_WITHIN_NAMESPACE.test(verb))) return undefined;
  return { name: 'role-cluster-resource', path, ...causes.clusterScoped({ plural }) };
}

/** A rule for all resources names none that would show which group it means. */
function misnamedCore({ apiGroups = [], resources = [] }: PolicyRule, at: Path): readonly Fault[] {
  const group = apiGroups.find((name) => name === 'core' || name === 'v1');
  if (group === undefined || !resources.includes('*')) return [];
  return [{ name: 'role-wrong-group', path: [...at, 'apiGroups'], ...causes.misnamedCore({ group }) }];
}

function verbFaults(
  { verbs, resources = [], resourceNames = [], apiGroups = [] }: PolicyRule,
  at: Path,
): readonly Fault[] {
  if (resources.length === 0 || verbs.includes('*') || !apiGroups.every(isBuiltIn)) return [];
  const faults = verbs.flatMap((verb, index): readonly Fault[] => {
    const similar = VERBS.filter((one) => Math.abs(one.length - verb.length) <= 1 && one[0] === verb[0]?.toLowerCase());
    const value = VERBS.includes(verb)
      ? undefined
      : (OTHER_VERBS.get(verb.toLowerCase()) ?? nearestName(verb, similar));
    const path = [...at, 'verbs', index];
    if (verb.includes(',') || /\s/.test(verb)) return [{ name: 'role-unknown-verb', path, ...causes.joinedVerbs() }];
    if (value === undefined || verbs.includes(value)) return [];
    return [{ name: 'role-unknown-verb', path, ...causes.unknownVerb({ verb, value, path }) }];
  });
  const index = resourceNames.findIndex((name) => name.includes('*'));
  if (index < 0 || resources.includes('signers')) return faults;
  return [
    ...faults,
    { name: 'role-unknown-resource', path: [...at, 'resourceNames', index], ...causes.wildcardName() },
  ];
}
