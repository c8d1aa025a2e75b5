// A container runs kubectl with the pod's service account, and that account lacks a permission or its token.
import type { ServiceAccount } from '../../../../api/core/service-account/kind.ts';
import type { BindingParts } from '../../../../api/rbac/rules-and-subjects.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Finding } from '../../model-types.ts';
import { rows } from '../../note-rows.ts';
import { defineRule } from '../../rule.ts';
import { grouped, type Surroundings } from '../../surroundings.ts';
import type { PlacedContainer, Workload } from '../../workload.ts';
import { baseName, pathOfLine, startLineOf, textsOf } from '../reading/command-lines.ts';
import { imageOf } from '../reading/image-facts.ts';
import { mountsOf } from '../reading/mounts.ts';
import { nameOf } from '../reading/neighbours.ts';
import { forContainers } from '../reading/pod-rule.ts';
import { type Permission, permissionsFor } from './kubectl-requests.ts';
import type { Role } from './role-rules.ts';

type Binding = KubeObject & BindingParts;

const TOKEN_FOLDER = '/secrets/kubernetes.io/serviceaccount';

const causes = defineWording({
  noToken: ({ placed, workload }: { placed: PlacedContainer; workload: Workload }) => {
    const edits = [
      { op: 'set', path: [...workload.path, 'spec', 'automountServiceAccountToken'], value: true } as const,
    ];
    return {
      state: 'has no token',
      because: `container ${placed.container.name} calls the API server, and automountServiceAccountToken is false`,
      repair: { ...safe('Set it to true for this pod'), edits },
    };
  },
  requestForbidden: (evidence: {
    verb: string;
    resource: string;
    scope: 'cluster' | 'own' | 'unknown' | { readonly namespace: string };
    own: Binding | undefined;
    account: string;
    group: string;
  }) => {
    const { verb, resource, scope, own, account, group } = evidence;
    const where =
      scope === 'cluster'
        ? ' in the whole cluster'
        : typeof scope === 'object'
          ? ` in the namespace ${scope.namespace}`
          : '';
    const rule = `{apiGroups: [${JSON.stringify(group)}], resources: [${resource}], verbs: [${verb}]}`;
    return {
      state: 'gets Forbidden from the API server',
      because: `its kubectl command must ${verb} ${resource}${where}, and ${own === undefined ? `no binding gives that to ServiceAccount ${account}` : `${nameOf(own)} with ${own.roleRef.kind} ${own.roleRef.name} does not give that to ServiceAccount ${account}`}`,
      note: rows(['Needs', `${verb} ${resource}`], ['Account', [account]]),
      repair: safe(
        `Bind a ${scope === 'cluster' ? 'ClusterRole' : 'Role'} with the rule ${rule}${scope === 'cluster' ? ', in a ClusterRoleBinding' : ''}`,
      ),
    };
  },
});

export const forbiddenKubectl = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const line = startLineOf(placed);
    if (line === undefined) return;
    const isEntryPoint =
      !line.hasProgram && line.shell === undefined && imageOf(placed.container, around).name.endsWith('/kubectl');
    const calls = (line.statements ?? []).flatMap(({ words, isGuarded, loop }) =>
      isGuarded && loop !== 'until'
        ? []
        : baseName(words[0] ?? '') === 'kubectl'
          ? [words.slice(1)]
          : isEntryPoint
            ? [words]
            : [],
    );
    const needs = calls.flatMap(permissionsFor);
    const readsToken = textsOf(line).some((text) => text.includes(TOKEN_FOLDER));
    if (needs.length === 0 && !readsToken) return;
    const hasOwnCredentials =
      placed.container.env?.some(({ name }) => name === 'KUBECONFIG') ||
      mountsOf(placed, workload).some(({ at }) => at.includes('.kube')) ||
      calls.some(([command]) => command === 'config') ||
      textsOf(line).some((text) => /kubeconfig|get-credentials/i.test(text));
    if (hasOwnCredentials) return;
    const { spec, object } = workload;
    const { namespace } = object.metadata;
    const account = spec.serviceAccountName || 'default';
    const accounts = around.named<ServiceAccount>({ kind: 'ServiceAccount', namespace, name: account });
    const path = pathOfLine(line);
    if ((spec.automountServiceAccountToken ?? accounts[0]?.automountServiceAccountToken) === false) {
      if (mountsOf(placed, workload).some(({ at }) => at.includes(TOKEN_FOLDER))) return;
      yield { name: 'request-forbidden', outcome: 'may-fail', path, ...causes.noToken({ placed, workload }) };
      return;
    }
    const subjects = around.index(bindingsBySubject);
    const bindings = [...(subjects.get(account) ?? []), ...(subjects.get(EVERY_ACCOUNT) ?? [])];
    const mayBeElsewhere =
      around.scope === 'files' && account !== 'default' && accounts.length === 0 && bindings.length === 0;
    if (
      mayBeElsewhere ||
      ['RoleBinding', 'ClusterRoleBinding'].some((kind) => isUnreadable({ kind, name: '' }, around))
    )
      return;
    const lacking = needs.find(
      (need) => !bindings.some((binding) => mayGrant(binding, need, { account, namespace }, around)),
    );
    if (lacking === undefined) return;
    const { verb, resource, group, scope } = lacking;
    const own = subjects.get(account)?.find((binding) => isSubject(binding, { account, namespace }));
    yield {
      name: 'request-forbidden',
      outcome: 'may-fail',
      path,
      ...causes.requestForbidden({ verb, resource, scope, own, account, group }),
    };
  }),
);

/** The key of the bindings for groups and users, which can mean any account. */
const EVERY_ACCOUNT = '*';

interface Identity {
  readonly account: string;
  readonly namespace: string | undefined;
}

function bindingsBySubject(around: Surroundings): ReadonlyMap<string, readonly Binding[]> {
  return grouped(
    [...around.ofKind<Binding>('RoleBinding'), ...around.ofKind<Binding>('ClusterRoleBinding')],
    ({ subjects = [] }) =>
      subjects.flatMap(({ kind, name }) =>
        kind === 'ServiceAccount'
          ? [name]
          : /^system:(?:serviceaccount|authenticated)/.test(name)
            ? [EVERY_ACCOUNT]
            : [],
      ),
  );
}

function isSubject({ subjects = [], metadata }: Binding, { account, namespace }: Identity): boolean {
  return subjects.some((subject) => {
    if (subject.kind !== 'ServiceAccount') return /^system:(?:serviceaccount|authenticated)/.test(subject.name);
    const home = subject.namespace || metadata.namespace;
    return subject.name === account && (namespace === undefined || home === undefined || home === namespace);
  });
}

function mayGrant(
  binding: Binding,
  { verb, group, resource, scope }: Permission,
  identity: Identity,
  around: Surroundings,
): boolean {
  if (!isSubject(binding, identity)) return false;
  const { namespace } = binding.metadata;
  if (binding.kind === 'RoleBinding') {
    const wanted = scope === 'own' ? identity.namespace : typeof scope === 'object' ? scope.namespace : undefined;
    if (scope === 'cluster' || (wanted !== undefined && namespace !== undefined && wanted !== namespace)) return false;
  }
  const roles = around.named<Role>({
    ...binding.roleRef,
    namespace: binding.roleRef.kind === 'Role' ? namespace : undefined,
  });
  const has = (list: readonly string[] | undefined, word: string): boolean =>
    list?.some((one) => one === word || one === '*') === true;
  const allows = (role: Role): boolean =>
    ('aggregationRule' in role && around.scope === 'files') ||
    (role.rules ?? []).some(
      (rule) =>
        has(rule.verbs, verb) &&
        has(rule.apiGroups, group) &&
        (has(rule.resources, resource) || has(rule.resources, resource.replace(/^\w+\//, '*/'))),
    );
  return roles.length === 0 ? around.scope === 'files' : roles.some(allows);
}
