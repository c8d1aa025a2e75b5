// Says which fields of the user's manifests a step of a replay has used. The step's typed decisions name the values, and
// the table of fields then picks those that belong to the acting component.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { DecisionType } from '../../base/sim/decision.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { balancerEnsured } from '../../components/cloud/decisions.ts';
import { diskCreated } from '../../components/cloud/csi/decisions.ts';
import { cronJobSynced } from '../../components/controllers/cron-job/cron-job-decisions.ts';
import { daemonSetSynced } from '../../components/controllers/daemonset/daemonset-decisions.ts';
import { budgetCounted } from '../../components/controllers/decisions.ts';
import { type DeploymentAct, deploymentSynced } from '../../components/controllers/deployment/deployment-decisions.ts';
import { slicesSynced } from '../../components/controllers/endpoints/decisions.ts';
import { jobSynced } from '../../components/controllers/job/job-decisions.ts';
import { autoscalerSynced } from '../../components/controllers/pod-autoscaler/autoscaler-decisions.ts';
import { replicasSynced } from '../../components/controllers/replicaset/replicaset-decisions.ts';
import { statefulSetSynced } from '../../components/controllers/statefulset/statefulset-decisions.ts';
import { claimBound, claimWaits, volumeOrdered } from '../../components/controllers/volumes/binder-decisions.ts';
import { podStopped, podSynced } from '../../components/node/kubelet/decisions.ts';
import type { SyncFacts } from '../../components/node/kubelet/pass-facts.ts';
import { rulesWritten } from '../../components/node/kube-proxy/decisions.ts';
import { foundNoNode, podPlaced, podsPreempted } from '../../components/scheduler/decisions.ts';
import type { FlowSource } from '../../explain/request-flow/flow-source.ts';
import { topOwner } from '../../explain/request-flow/owners.ts';
import type { SpanRow } from '../../explain/view-model/picture-types.ts';
import { POD_PATHS } from '../../manifests/application/workload.ts';
import type { Actor } from '../../pictures/field-actors.ts';
import type { FieldUse } from '../../manifests/fields/field-types.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';

/** The places in the object that a decision has looked at. */
type Paths<Facts> = (facts: Facts, object: KubeObject) => readonly FieldPath[];

type Reader = (source: FlowSource, span: SpanRow) => readonly FieldUse[];

/** A step can fold the work on thousands of pods, whose first ones already show its manifests. */
const MAX_SPANS = 200;

const START_FIELDS = [
  ...['image', 'imagePullPolicy', 'command', 'args', 'env', 'envFrom', 'volumeMounts', 'resources'],
  ...['securityContext', 'startupProbe', 'readinessProbe', 'livenessProbe'],
];

function inSpec(...fields: readonly string[]): readonly FieldPath[] {
  return fields.map((field) => ['spec', field]);
}

const wholeSpec = (): readonly FieldPath[] => [['spec']];

/** Most decisions are about the object of their span. */
function reader<Facts>(
  decision: DecisionType<Facts>,
  actor: Actor,
  pathsOf: Paths<Facts>,
  objectsOf: (facts: Facts, span: SpanRow) => readonly string[] = (_, span) => [span.object],
): Reader {
  return (source, span) => {
    const facts = decision.factsOf(source.endOf(span.id));
    if (facts === undefined) return [];
    return objectsOf(facts, span).flatMap((name) => {
      const stored = source.objectAt(name, span.startUs);
      if (stored === undefined) return [];
      const object = topOwner(source, name, stored, span.startUs);
      const prefix = placeInOwner(stored.kind, source.objectAt(object, span.startUs)?.kind ?? stored.kind);
      if (prefix === undefined) return [];
      const values = pathsOf(facts, stored).map((path) => ({
        path: [...prefix, ...path],
        value: valueAt(stored, path),
      }));
      return [{ actor, object, values: values.filter(({ value }) => value !== undefined) }];
    });
  };
}

const READERS: readonly Reader[] = [
  reader(deploymentSynced, 'deployment-controller', ({ acts }) => acts.flatMap(deploymentPaths)),
  reader(replicasSynced, 'replicaset-controller', () => inSpec('replicas', 'selector')),
  reader(statefulSetSynced, 'statefulset-controller', () =>
    inSpec('replicas', 'selector', 'serviceName', 'podManagementPolicy', 'updateStrategy', 'volumeClaimTemplates'),
  ),
  reader(daemonSetSynced, 'daemon-set-controller', () => inSpec('selector', 'template', 'updateStrategy')),
  reader(jobSynced, 'job-controller', wholeSpec),
  reader(cronJobSynced, 'cronjob-controller', wholeSpec),
  reader(autoscalerSynced, 'horizontal-pod-autoscaler', wholeSpec),
  reader(budgetCounted, 'disruption-controller', wholeSpec),
  reader(podPlaced, 'kube-scheduler', wholeSpec),
  reader(foundNoNode, 'kube-scheduler', wholeSpec),
  reader(podsPreempted, 'kube-scheduler', wholeSpec),
  reader(podSynced, 'kubelet', (facts, pod) => kubeletPaths(facts, pod as Pod)),
  reader(podStopped, 'kubelet', () => inSpec('terminationGracePeriodSeconds')),
  reader(slicesSynced, 'endpointslice-controller', wholeSpec),
  reader(rulesWritten, 'kube-proxy', wholeSpec, ({ changes }) => changes.map(({ service }) => `services/${service}`)),
  reader(balancerEnsured, 'service-controller', wholeSpec),
  reader(claimBound, 'persistent-volume-binder', wholeSpec),
  reader(claimWaits, 'persistent-volume-binder', wholeSpec),
  reader(volumeOrdered, 'persistent-volume-binder', wholeSpec),
  reader(diskCreated, 'csi-controller', wholeSpec),
];

/** Each use comes once, although many pods of a workload may share it. */
export function fieldUses(source: FlowSource, spans: readonly SpanId[]): readonly FieldUse[] {
  const uses = spans
    .slice(0, MAX_SPANS)
    .flatMap((id) => source.span(id) ?? [])
    .flatMap((span) => READERS.flatMap((read) => read(source, span)))
    .filter(({ values }) => values.length > 0);
  const keyOf = ({ actor, object, values }: FieldUse): string =>
    [actor, object, ...values.map(({ path }) => path)].join();
  return [...new Map(uses.map((use) => [keyOf(use), use])).values()];
}

/** Where the owner's manifest describes an object of this kind. Undefined if it doesn't, as with an operator's. */
function placeInOwner(kind: string, ownerKind: string): FieldPath | undefined {
  if (kind === ownerKind || (kind === 'ReplicaSet' && ownerKind === 'Deployment')) return [];
  if (kind === 'Job' && ownerKind === 'CronJob') return ['spec', 'jobTemplate'];
  return kind === 'Pod' ? POD_PATHS.get(ownerKind) : undefined;
}

function deploymentPaths(act: DeploymentAct): readonly FieldPath[] {
  switch (act.type) {
    case 'create':
      return inSpec('template', act.isFirst ? 'replicas' : 'strategy');
    case 'scale':
      return inSpec(['replicas', 'proportion', 'restore'].includes(act.rule) ? 'replicas' : 'strategy');
    case 'hold':
    case 'await-stop':
      return inSpec('strategy');
    case 'adopt':
    case 'release':
      return inSpec('selector');
    case 'prune':
      return inSpec('revisionHistoryLimit');
    case 'time-out':
      return inSpec('progressDeadlineSeconds');
    case 'paused':
      return inSpec('paused');
    default:
      return [];
  }
}

function kubeletPaths({ plan, notes }: SyncFacts, { spec }: Pod): readonly FieldPath[] {
  const inContainer = (name: string, fields: readonly string[]): readonly FieldPath[] =>
    (['initContainers', 'containers'] as const).flatMap((list) => {
      const index = spec[list]?.findIndex((each) => each.name === name) ?? -1;
      return index < 0 ? [] : fields.map((field) => ['spec', list, index, field]);
    });
  const probes = [
    ...(notes?.probes ?? []).flatMap(({ name, probe }) => inContainer(name, [`${probe}Probe`])),
    ...(notes?.kills ?? []).flatMap(({ name, cause }) =>
      inContainer(name, [cause === 'image' ? 'image' : `${cause}Probe`]),
    ),
  ];
  if (plan.kind === 'deadline') return inSpec('activeDeadlineSeconds');
  if (plan.kind === 'unmounted')
    return [['spec', 'volumes', spec.volumes?.findIndex(({ name }) => name === plan.volume) ?? 0]];
  if (plan.kind !== 'start') return probes;
  return [...plan.attempts.flatMap(({ name }) => inContainer(name, START_FIELDS)), ...inSpec('volumes'), ...probes];
}
