// Names what a healthy end of the edited copy does not prove.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted } from '../../../base/text/phrases.ts';
import { adviceSentence, safe } from '../../../base/text/repair-harm.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { podRecords } from '../../../components/node/pod-records.ts';
import { restartsIn } from '../../../explain/boxes/workload/pod-lives.ts';
import { type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import { ROLLING_KINDS } from '../../runner/restart.ts';
import { storeKeyOf, workloadsOf } from '../../runner/waiting.ts';
import { healthOf, type RunProblem } from '../result/problems.ts';
import { podsOf } from '../run/workload-pods.ts';
import type { EditedObject } from './applied-edit.ts';
import { losesPort } from './hidden-callers.ts';

export interface EditedCopy {
  readonly cluster: Cluster;
  readonly edited: readonly EditedObject[];
  readonly judged: readonly string[];
  /** The keys of the workloads that may call a port which the edit has taken from a Service. */
  readonly callers: readonly string[];
  readonly atUs: number;
  /** The UIDs of the pods that it had before the edit. */
  readonly oldPods: ReadonlySet<string>;
}

/** Starting the pods and sending requests shows what these kinds do. */
const EXERCISED_KINDS = [
  ...['Service', 'Ingress', 'IngressClass', 'HTTPRoute', 'Gateway'],
  ...['ConfigMap', 'Secret', 'ServiceAccount', 'PersistentVolumeClaim', 'PersistentVolume'],
];
const UNEXERCISED: Readonly<Record<string, string>> = {
  NetworkPolicy: 'The test requests bypass NetworkPolicies',
  HorizontalPodAutoscaler: 'The copy gets no heavy load',
  PodDisruptionBudget: 'No pod is evicted in the copy',
};

/**
 * Other kinds are rules for situations that the copy may never meet. If they alone have repaired a problem, it has met
 * one.
 */
export function ruleDoubts(edited: readonly EditedObject[], unchanged: readonly RunProblem[]): readonly RunProblem[] {
  const rules = edited.filter(({ before, after }) => {
    const isNewNamespace = after.kind === 'Namespace' && before === undefined;
    return workloadOf(after) === undefined && !EXERCISED_KINDS.includes(after.kind) && !isNewNamespace;
  });
  if (rules.length === edited.length && healthOf(unchanged) === 1) return [];
  return rules.map(({ key, after: { kind, metadata } }) => {
    const reason = UNEXERCISED[kind] ?? 'The copy only runs pods and sends requests';
    const text = `${reason}, so ${kind} ${metadata.name} may still cause a failure that this run cannot show.`;
    return { object: key, state: 'doubt', cause: 'not-exercised', text, advice: '' };
  });
}

export function podDoubts(copy: EditedCopy): readonly RunProblem[] {
  const { cluster, judged, oldPods } = copy;
  return workloadsOf({ cluster, keys: judged }).flatMap((workload): readonly RunProblem[] => {
    const { object } = workload;
    const doubt = { object: storeKeyOf(cluster, object), state: 'doubt', advice: '' } as const;
    const pods = podsOf(cluster, doubt.object);
    const restarted = pods.find((pod) => !oldPods.has(pod.metadata.uid) && restartsIn(pod) > 0);
    if (restarted !== undefined) {
      const text = `The new pod ${restarted.metadata.name} had ${counted(restartsIn(restarted), 'restart')} before it kept running.`;
      return [{ ...doubt, cause: 'container-crashes', text }];
    }
    const source = changedSource(workload, pods, copy);
    if (source === undefined || pods.some((pod) => hasStartedWith(source, pod, copy))) return [];
    const what = source.kind === object.kind ? 'the edit' : `the edited ${source.kind} ${source.metadata.name}`;
    const text = `No container of ${object.kind} ${object.metadata.name} has started with ${what}, so a later start may still fail.`;
    return [{ ...doubt, cause: 'not-started', text }];
  });
}

/**
 * The workloads that would get new pods after a deletion, and that have yet to start a container with their edited
 * ConfigMap or Secret. A program that may call an edited port counts too.
 */
export function staleWorkloads(copy: EditedCopy): readonly KubeObject[] {
  const { cluster, judged } = copy;
  const objects = workloadsOf({ cluster, keys: judged }).map(({ object }) => object);
  return objects.filter((object) => {
    if (!ROLLING_KINDS.includes(object.kind)) return false;
    const key = storeKeyOf(cluster, object);
    const source = editedInput(object, copy);
    const pods = podsOf(cluster, key);
    return source !== undefined && pods.length > 0 && !pods.some((pod) => hasStartedWith(source, pod, copy));
  });
}

/** The workload itself if its pods' spec has changed, or else an edited object that it uses. */
function changedSource({ object, spec }: Workload, pods: readonly Pod[], copy: EditedCopy): KubeObject | undefined {
  const { cluster, edited } = copy;
  const own = edited.find(({ key }) => key === storeKeyOf(cluster, object));
  const hasNewSpec =
    own !== undefined && !deepEqual(own.before && workloadOf(own.before)?.spec, workloadOf(own.after)?.spec ?? spec);
  if (hasNewSpec && !(object.kind === 'Deployment' && pods.some((pod) => runsTemplate(cluster, pod, spec))))
    return object;
  return editedInput(object, copy);
}

/** An edited ConfigMap or Secret that the workload uses, or a Service whose lost port it may call. */
function editedInput(workload: KubeObject, copy: EditedCopy): KubeObject | undefined {
  const isCaller = copy.callers.includes(storeKeyOf(copy.cluster, workload));
  return editedData(workload, copy) ?? (isCaller ? copy.edited.find(losesPort)?.after : undefined);
}

/** An edited ConfigMap or Secret that the workload uses. */
export function editedData(
  workload: KubeObject,
  { cluster, edited }: Pick<EditedCopy, 'cluster' | 'edited'>,
): KubeObject | undefined {
  const links = cluster.parts.application.at().linksOf(workload);
  const needed = links.flatMap(({ role, targets }) =>
    role === 'needs' ? targets.map((each) => storeKeyOf(cluster, each)) : [],
  );
  const hasNewData = ({ before, after }: EditedObject): boolean =>
    !deepEqual(valueAt(before, ['data']), valueAt(after, ['data']));
  return edited.find((each) => needed.includes(each.key) && hasNewData(each))?.after;
}

/** A Deployment that goes back to an earlier template keeps the pods that still have it. */
function runsTemplate(cluster: Cluster, pod: Pod, spec: Workload['spec']): boolean {
  const { namespace, ownerReferences = [] } = pod.metadata;
  const owner = cluster.objectAt(`replicasets/${namespace}/${ownerReferences[0]?.name}`);
  return isPodReady(pod) && deepEqual(valueAt(owner, ['spec', 'template', 'spec']), spec);
}

/** Only a new pod has a new template, but any new container reads a ConfigMap. */
function hasStartedWith(
  source: KubeObject,
  { metadata: { uid } }: Pod,
  { cluster, atUs, oldPods }: EditedCopy,
): boolean {
  const needsNewPod = workloadOf(source) !== undefined && source.kind !== 'Pod';
  return (
    !(needsNewPod && oldPods.has(uid)) &&
    podRecords(cluster.parts.kernel, uid).some((each) => each.kind === 'run' && each.atUs >= atUs)
  );
}

/** If the problem does not come back without the edit either, its absence proves nothing. */
export function unrepeatedDoubts(
  cluster: Cluster,
  broken: readonly string[],
  before: readonly RunProblem[],
): readonly RunProblem[] {
  const [key = ''] = broken;
  const object = cluster.objectAt(key);
  if (object === undefined || healthOf(before) === 1) return [];
  const text = `${object.kind} ${object.metadata.name} is broken in your cluster, but it works in the unchanged copy, whose containers started anew.`;
  return [
    {
      object: key,
      state: 'doubt',
      cause: 'not-repeated',
      text,
      advice: adviceSentence(safe('Restart its pods, and see whether the problem comes back')),
    },
  ];
}
