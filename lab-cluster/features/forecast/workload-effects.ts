// What the controllers do to the pods of a workload after a change. It counts from the pods that exist, so it also
// holds in the middle of a rollout. Pure.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { revisionsOf } from '../../clients/kubectl/revisions.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';
import { differingPaths, fieldsBelow } from './changed-fields.ts';
import type { Effect, KeepReason } from './forecast-types.ts';
import type { Neighbours } from './neighbours.ts';

export interface ObjectChange {
  readonly before: KubeObject;
  readonly after: KubeObject;
  readonly fields: readonly FieldPath[];
  readonly around: Neighbours;
}

interface WorkloadSpec {
  readonly replicas?: number;
  readonly paused?: boolean;
  readonly template?: unknown;
  readonly strategy?: { readonly type?: string };
  readonly updateStrategy?: { readonly type?: string; readonly rollingUpdate?: { readonly partition?: number } };
  readonly ordinals?: { readonly start?: number };
  readonly podManagementPolicy?: string;
}

interface ComparedPod {
  readonly pod: Pod;
  /** The fields in which the template differs from the one that the pod was made of. */
  readonly fields: readonly FieldPath[];
}

const TEMPLATE = ['spec', 'template'];
const MOVES_PODS = ['template', 'replicas', 'paused', 'updateStrategy', 'ordinals'];
const CHOOSES_NODES = ['nodeSelector', 'nodeName', 'affinity', 'tolerations'];
const REVISION_LABEL = 'controller-revision-hash';

const specOf = (workload: KubeObject): WorkloadSpec => valueAt(workload, ['spec']) ?? {};
const isOutdated = ({ fields }: ComparedPod): boolean => fields.length > 0;

export function outdatedPodsOf(object: KubeObject, around: Neighbours): number {
  if (object.kind === 'ReplicaSet' || object.kind === 'ReplicationController')
    return around.podsOf(object).filter((pod) => !runsTemplateOf(object, pod)).length;
  return object.apiVersion === 'apps/v1' ? comparedPods(object, around).filter(isOutdated).length : 0;
}

/**
 * Simplified: without revisions, it compares only what the containers run. Admission may have added to the rest of a
 * pod.
 */
function runsTemplateOf(owner: KubeObject, pod: Pod): boolean {
  const { containers = [] } = (valueAt(owner, [...TEMPLATE, 'spec']) ?? {}) as Partial<Pod['spec']>;
  return containers.every(({ name, image, command, args, env = [] }) => {
    const own = pod.spec.containers.find((each) => each.name === name);
    const running = [
      own?.image,
      own?.command,
      own?.args,
      env.map((wanted) => own?.env?.find((each) => each.name === wanted.name)),
    ];
    return differingPaths(running, [image, command, args, env], []).length === 0;
  });
}

function comparedPods(workload: KubeObject, around: Neighbours): readonly ComparedPod[] {
  const hasSets = workload.kind === 'Deployment';
  const records = around.ownedBy(workload, hasSets ? 'replicasets' : 'controllerrevisions');
  return revisionsOf(workload, records).flatMap(({ record, template }) => {
    // The pods of a StatefulSet have the name of their revision, and those of a DaemonSet its hash.
    const names = [record.metadata.name, record.metadata.labels?.[REVISION_LABEL]];
    const isOfRecord = ({ metadata }: Pod): boolean => names.includes(metadata.labels?.[REVISION_LABEL] ?? '');
    const pods = hasSets ? around.podsOf(record) : around.podsOf(workload).filter(isOfRecord);
    const all = pods.length === 0 ? [] : differingPaths(template, specOf(workload).template, TEMPLATE);
    const fields = all.filter((field) => field.at(-1) !== 'creationTimestamp');
    return pods.map((pod) => ({ pod, fields }));
  });
}

export function workloadEffects(change: ObjectChange): readonly Effect[] {
  const { before, after, fields, around } = change;
  if (!MOVES_PODS.some((name) => fieldsBelow(fields, 'spec', name).length > 0)) return [];
  const ofKind =
    { Deployment: ofDeployment, StatefulSet: ofStatefulSet, DaemonSet: ofDaemonSet }[after.kind] ?? ofReplicaSet;
  const effects = ofKind(change).filter(
    (effect) => !('count' in effect) || effect.count === undefined || effect.count > 0,
  );
  const { replicas } = specOf(after);
  // An autoscaler leaves a workload without replicas alone.
  if (replicas === specOf(before).replicas || replicas === 0) return effects;
  const scaler = around.beside(after, 'horizontalpodautoscalers').find((each) => {
    const target = valueAt(each, ['spec', 'scaleTargetRef']);
    return valueAt(target, ['kind']) === after.kind && valueAt(target, ['name']) === after.metadata.name;
  });
  return scaler === undefined ? effects : [...effects, { type: 'autoscaled', autoscaler: scaler.metadata.name }];
}

function ofDeployment({ before, after, fields, around }: ObjectChange): readonly Effect[] {
  const { replicas = 1, paused, strategy } = specOf(after);
  const pods = comparedPods(after, around);
  const old = pods.filter(isOutdated);
  const step = replicas - (specOf(before).replicas ?? 1);
  if (paused === true)
    return around.ownedBy(after, 'replicasets').length === 0
      ? []
      : [...scaled(step), kept(old.slice(0, replicas), 'paused')];
  if (fieldsBelow(fields, ...TEMPLATE).length === 0 && specOf(before).paused !== true) return scaled(step);
  const missing = Math.max(0, replicas - (pods.length - old.length));
  return [replaced(old.slice(0, missing), strategy?.type === 'Recreate'), ...scaled(replicas - pods.length)];
}

function ofStatefulSet({ after, around }: ObjectChange): readonly Effect[] {
  const { replicas = 1, ordinals, updateStrategy, podManagementPolicy } = specOf(after);
  const placeOf = ({ pod }: ComparedPod): number =>
    Number(/\d+$/.exec(pod.metadata.name)?.[0]) - (ordinals?.start ?? 0);
  const pods = comparedPods(after, around).toSorted((a, b) => placeOf(a) - placeOf(b));
  const staying = pods.filter((each) => placeOf(each) >= 0 && placeOf(each) < replicas);
  const isManual = updateStrategy?.type === 'OnDelete';
  const isKept = (each: ComparedPod): boolean =>
    isManual || placeOf(each) < (updateStrategy?.rollingUpdate?.partition ?? 0);
  const old = staying.filter(isOutdated);
  const updated = old.filter((each) => !isKept(each));
  const hasWork = updated.length > 0 || staying.length < Math.max(replicas, pods.length);
  const unready =
    hasWork && podManagementPolicy !== 'Parallel' ? staying.find(({ pod }) => !isPodReady(pod)) : undefined;
  return [
    ...(unready === undefined ? [] : [{ type: 'waitsForPod', pod: unready.pod.metadata.name } as const]),
    replaced(updated),
    { type: 'addsPods', count: replicas - staying.length },
    { type: 'removesPods', count: pods.length - staying.length },
    kept(old.filter(isKept), isManual ? 'onDelete' : 'partition'),
  ];
}

function ofDaemonSet({ after, fields, around }: ObjectChange): readonly Effect[] {
  const old = comparedPods(after, around).filter(isOutdated);
  const placement = CHOOSES_NODES.flatMap((name) => fieldsBelow(fields, ...TEMPLATE, 'spec', name));
  if (specOf(after).updateStrategy?.type === 'OnDelete') return placement.length > 0 ? [] : [kept(old, 'onDelete')];
  return [
    placement.length > 0
      ? { type: 'replacesPods', count: undefined, isAtOnce: false, fields: placement }
      : replaced(old),
  ];
}

function ofReplicaSet({ after, fields, around }: ObjectChange): readonly Effect[] {
  const { replicas = 1 } = specOf(after);
  const pods = around.podsOf(after).map((pod) => ({ pod, fields: fieldsBelow(fields, ...TEMPLATE) }));
  return [...scaled(replicas - pods.length), kept(pods.filter(isOutdated).slice(0, replicas), 'noRollout')];
}

function scaled(step: number): readonly Effect[] {
  return [{ type: step > 0 ? 'addsPods' : 'removesPods', count: Math.abs(step) }];
}

function replaced(pods: readonly ComparedPod[], isAtOnce = false): Effect {
  return { type: 'replacesPods', count: pods.length, isAtOnce, fields: pods[0]?.fields ?? [] };
}

function kept(pods: readonly ComparedPod[], reason: KeepReason): Effect {
  return { type: 'keepsPods', count: pods.length, reason, fields: pods[0]?.fields ?? [] };
}
