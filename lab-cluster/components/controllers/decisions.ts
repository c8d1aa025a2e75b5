// The decisions of the controllers in this folder.
import type { IntOrString } from '../../api/core/pod/spec/container.ts';
import type { ResourceList } from '../../api/shared/quantities/resource-list.ts';
import { decisionType, defineDecision } from '../../base/sim/decision.ts';
import { counted } from '../../base/text/phrases.ts';
import type { NamedObject } from '../client/pass-decisions.ts';

export const policyChecked = decisionType<{ name: string; warnings: number }>(
  'admission-policy.check',
  'acted',
  ({ name, warnings }) => ({
    did: warnings > 0 ? `found type errors in ${counted(warnings, 'expression')} of policy ${name}` : undefined,
    saw: `${name} is new or has changed`,
    decided: `write ${counted(warnings, 'warning')} about its expressions`,
    wrote: `validatingadmissionpolicies/${name}`,
  }),
);

export const rulesAggregated = decisionType<{ name: string; had: number; has: number }>(
  'clusterrole.aggregate',
  'acted',
  ({ name, had, has }) => ({
    did: `updated the rules of ClusterRole ${name}`,
    because: 'it aggregates the roles with matching labels',
    saw: `the roles for ${name} have ${counted(has, 'rule')}, it has ${had}`,
    decided: 'update its rules',
    wrote: `clusterroles/${name}`,
  }),
);

interface BudgetCount {
  readonly key: string;
  readonly healthy: number;
  readonly expected: number;
  readonly needed: number;
  readonly allowed: number;
  readonly minAvailable: IntOrString | undefined;
  readonly maxUnavailable: IntOrString | undefined;
  readonly isNew: boolean;
}

export const budgetCounted = defineDecision<BudgetCount>({
  name: 'budget.count',
  outcome: ({ isNew }) => (isNew ? 'acted' : 'unchanged'),
  words: ({ key, healthy, expected, needed, allowed, isNew }) => ({
    saw: `${counted(healthy, 'healthy pod')} of ${expected} for budget ${key}, ${needed} needed`,
    decided: `${counted(allowed, 'pod')} can be evicted`,
    wrote: isNew ? `status of ${key}` : undefined,
  }),
});

/** The fact is the message of the budget's condition. */
export const budgetUncountable = decisionType<string>('budget.uncountable', 'failed', (message) => ({
  saw: message,
  decided: 'allow no evictions until the pods can be counted',
}));

export const quotaCounted = decisionType<{ key: string; used: ResourceList; hard: ResourceList }>(
  'quota.count',
  'acted',
  ({ key, used }) => ({
    saw: `in use: ${Object.entries(used)
      .map((pair) => pair.join(' '))
      .join(', ')}`,
    decided: 'update its status',
    wrote: `resourcequotas/${key} status`,
  }),
);

export type GarbageCause =
  | { readonly type: 'finished'; readonly kept: number }
  | { readonly type: 'unscheduled' }
  | { readonly type: 'nodeGone' | 'outOfService'; readonly node: string };

function garbageReason(cause: GarbageCause): string {
  switch (cause.type) {
    case 'finished':
      return `the cluster keeps only ${cause.kept} finished pods`;
    case 'unscheduled':
      return 'no kubelet ends a terminating pod without a node';
    case 'nodeGone':
      return `node ${cause.node} is gone`;
    case 'outOfService':
      return `node ${cause.node} is out of service`;
  }
}

export const garbageFound = decisionType<GarbageCause>('pod-garbage.wait', 'waits', (cause) => ({
  saw: garbageReason(cause),
  decided: cause.type === 'nodeGone' ? 'wait, because the node may return' : 'wait for the next check',
}));

export const nodeReturned = decisionType<string>('pod-garbage.keep', 'unchanged', (node) => ({
  saw: `node ${node} exists again`,
  decided: 'keep its pods',
}));

export const garbageDeleted = decisionType<{ cause: GarbageCause; pods: number }>(
  'pod-garbage.delete',
  'acted',
  ({ cause, pods }) => ({
    did: `deleted ${counted(pods, 'pod')}`,
    because: garbageReason(cause),
    decided: 'delete without waiting for a kubelet',
    wrote: `deleted ${counted(pods, 'pod')}`,
  }),
);

export const tokenSecretDeleted = decisionType<{ secret: string; account: string }>(
  'token.delete',
  'acted',
  ({ secret, account }) => ({
    did: `deleted Secret ${secret}`,
    because: `its ServiceAccount ${account} does not exist`,
    decided: 'delete it',
    wrote: `deleted Secret ${secret}`,
  }),
);

export const tokenWritten = decisionType<{ secret: string; account: NamedObject }>(
  'token.write',
  'acted',
  ({ secret, account }) => ({
    did: `wrote a token for ServiceAccount ${account.name} into Secret ${secret}`,
    saw: `${secret} lacks its token`,
    decided: `write a token for ${account.name}`,
    wrote: `Secret ${secret}`,
    note: 'This token never expires. kubectl create token gives a short-lived one.',
  }),
);

export const defaultAccountCreated = decisionType<string>('service-account.create', 'acted', (namespace) => ({
  saw: `${namespace} has no default service account`,
  decided: 'create it',
  wrote: `serviceaccounts/${namespace}/default`,
}));

export const rangeUnused = decisionType<string>('service-range.wait', 'waits', (name) => ({
  saw: `no Service needs range ${name}`,
  decided: 'wait until all API servers know',
}));

export const rangeReleased = decisionType<string>('service-range.release', 'acted', (name) => ({
  saw: `no Service needs range ${name}`,
  decided: 'remove its finalizer',
  wrote: `servicecidrs/${name}`,
}));

/** `needed` is an address that keeps a deleted range. */
export const rangeReported = decisionType<{ name: string; needed: string | undefined }>(
  'service-range.report',
  'acted',
  ({ name, needed }) => ({
    did: needed && `keeps ServiceCIDR ${name}`,
    because: needed && `a Service still has the address ${needed}`,
    saw: needed ? `${needed} is in no other range` : 'it protects its addresses',
    decided: `set its condition Ready to ${needed ? 'False' : 'True'}`,
    wrote: `servicecidrs/${name}`,
  }),
);

export const migrationWaits = decisionType<string>('migration.wait', 'waits', (resource) => ({
  saw: `the cluster has no ${resource}`,
  decided: 'wait for the resource',
}));

export const migrationMarked = defineDecision<{
  name: string;
  resource: string;
  state: 'Running' | 'Succeeded' | 'Failed';
}>({
  name: 'migration.mark',
  outcome: ({ state }) => (state === 'Failed' ? 'failed' : 'acted'),
  words: ({ name, resource, state }) => ({
    saw: `${name} asks to store all ${resource} again`,
    decided: `mark it as ${state}`,
    wrote: `storageversionmigrations/${name}`,
  }),
});
