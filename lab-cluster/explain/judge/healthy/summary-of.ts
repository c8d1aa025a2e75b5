// Says what an object without a problem holds, and who uses it.
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { POD_PATHS } from '../../../manifests/application/workload.ts';
import { customState } from '../../view-model/custom-state.ts';
import { newestWarning } from '../object-events.ts';
import type { WhySource } from '../question.ts';
import { quoted } from '../words.ts';
import { accountSummary, bindingSummary, roleSummary } from './access.ts';
import { clusterSummaries } from './cluster-parts.ts';
import { configSummary } from './config.ts';
import { limitSummaries } from './limits.ts';
import { policySummary } from './network-policy.ts';
import { routingSummaries } from './routing.ts';
import { storageSummaries } from './storage.ts';
import { named, type Summary, titles } from './summary.ts';
import { usersOf } from './users.ts';
import { workloadSummary } from './workload.ts';
import { shownEventMessage, withoutSecretValues } from '../hidden-secrets.ts';

const SUMMARIES: Readonly<Record<string, (object: never, source: WhySource) => Summary>> = {
  ConfigMap: configSummary,
  Secret: configSummary,
  Role: roleSummary,
  ClusterRole: roleSummary,
  RoleBinding: bindingSummary,
  ClusterRoleBinding: bindingSummary,
  ServiceAccount: accountSummary,
  NetworkPolicy: policySummary,
  ...clusterSummaries,
  ...limitSummaries,
  ...routingSummaries,
  ...storageSummaries,
};

export function summaryOf(object: KubeObject, source: WhySource): Summary {
  if (object.metadata.deletionTimestamp !== undefined) return { state: 'is being deleted' };
  const kind = kindKeyOf(object);
  if (POD_PATHS.has(kind)) return workloadSummary(object, source);
  return SUMMARIES[kind]?.(object as never, source) ?? otherSummary(object, source);
}

const ENVELOPE = ['apiVersion', 'kind', 'metadata', 'status'];

/** Summarises an object of a kind without a summary of its own, only by what it has stored. */
function otherSummary(object: KubeObject, source: WhySource): Summary {
  const spec = valueAt(object, ['spec']);
  const fields = Object.keys(typeof spec === 'object' && spec !== null ? spec : object).filter(
    (field) => !ENVELOPE.includes(field),
  );
  const { text, problem } = customState(object);
  const [users, owner] = [usersOf(object, source), controllerOf(object)];
  const warning = newestWarning(source, object);
  const parts = [
    text === '' ? `sets ${named('field', fields)}` : `reports ${text}`,
    ...(owner === undefined ? [] : [`belongs to ${owner.kind} ${owner.name}`]),
    ...(users.length === 0 ? [] : [`is used by ${titles(users)}`]),
  ];
  return {
    state: object.kind === 'Event' ? 'only records what happened to another object' : parts.join(', and '),
    facts: [
      problem && `Its status says ${quoted(withoutSecretValues(problem, object, source))}`,
      warning &&
        `Its last warning was ${quoted(shownEventMessage(warning, object, source))}. kubelab does not know whether that still holds`,
    ],
  };
}
