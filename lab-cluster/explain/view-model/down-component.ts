// Finds the component that must act next on an object. If that component is down, this explains why nothing happens.
import { isJobFinished } from '../../api/batch/job/finished.ts';
import type { Job } from '../../api/batch/job/types.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Workload } from './loop-row.ts';
import { actorTitle } from './titles.ts';
import type { Reason, SpanRow } from './picture-types.ts';
import { workloadCounts } from './workload-counts.ts';

interface ExpectedActor {
  /** Name of the process. */
  readonly process: string;
  /** What does not happen while the process is down. */
  readonly consequence: string;
}

/** The reason and the step that stopped the expected component. Undefined if the component runs. */
export function downComponentOf(
  object: KubeObject,
  lastStepOf: (process: string) => SpanRow | undefined,
): readonly [Reason, SpanRow] | undefined {
  const expected = expectedActor(object);
  const last = expected === undefined ? undefined : lastStepOf(expected.process);
  // If a process is down, its newest step is the kill.
  if (expected === undefined || last === undefined || last.kind !== 'life' || last.verb !== 'kill') return undefined;
  return [{ text: `${actorTitle(expected.process)} is down: ${expected.consequence}`, span: last.id }, last];
}

function expectedActor(object: KubeObject): ExpectedActor | undefined {
  switch (object.kind) {
    case 'Pod':
      return afterPod(object as Pod);
    case 'Node':
      return { process: `kubelet/${object.metadata.name}`, consequence: 'the status of the node is not updated' };
    case 'Deployment':
    case 'ReplicaSet':
    case 'StatefulSet':
    case 'DaemonSet':
    case 'ReplicationController':
      return afterWorkload(object as Workload);
    case 'Job':
      if (isJobFinished(object as Job)) return undefined;
      return {
        process: 'kube-controller-manager',
        consequence: 'the Job gets no more pods, and its status is not updated',
      };
    case 'CronJob':
      return { process: 'kube-controller-manager', consequence: 'no Job starts at the next scheduled time' };
    case 'Service':
      return afterService(object as Service);
    default:
      return undefined;
  }
}

function afterPod(pod: Pod): ExpectedActor | undefined {
  const { nodeName } = pod.spec;
  if (isPodTerminal(pod)) return undefined;
  if (nodeName === undefined || nodeName === '')
    return { process: 'kube-scheduler', consequence: 'the pod gets no node' };
  const isDeleted = pod.metadata.deletionTimestamp !== undefined;
  return {
    process: `kubelet/${nodeName}`,
    consequence: isDeleted ? 'the containers of the pod are not stopped' : 'the pod is not managed',
  };
}

/** A workload that has reached its desired state waits for no component. */
function afterWorkload(workload: Workload): ExpectedActor | undefined {
  const isObserved = workload.status.observedGeneration === workload.metadata.generation;
  const { total, wanted } = workloadCounts(workload);
  if (isObserved && total === wanted) return undefined;
  return { process: 'kube-controller-manager', consequence: 'the workload does not get the desired number of pods' };
}

function afterService({ spec, status }: Service): ExpectedActor | undefined {
  if (spec.type !== 'LoadBalancer' || status.loadBalancer.ingress !== undefined) return undefined;
  return { process: 'cloud-controller-manager', consequence: 'the cloud gets no request for a load balancer' };
}
