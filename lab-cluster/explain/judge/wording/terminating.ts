// The sentences and repairs for the causes that terminating.ts finds.
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { harmful, inCluster } from '../../../base/text/repair-harm.ts';
import { type Advised, defineCausesOf, type Diagnosed, wordsOf } from '../diagnosis.ts';
import type { ExplainedCause, Finding, KubeletWait } from '../question.ts';
import { inNamespace, rootMessage } from '../words.ts';

/** What each well-known finalizer waits for, and who removes it. */
const WAITS = {
  foregroundDeletion: 'the garbage collector first deletes the objects that it owns',
  orphan: 'the garbage collector first removes it as the owner of other objects',
  'kubernetes.io/pv-protection': 'its claim still uses it',
  'service.kubernetes.io/load-balancer-cleanup': 'the cloud controller manager first removes the load balancer',
  'batch.kubernetes.io/job-tracking': 'the Job controller first counts the pod',
};

export const deletionCauses = defineCausesOf('is being deleted', {
  noKubelet: ({
    absent,
    nodeName,
    metadata,
  }: {
    absent: Diagnosed<Advised>;
    nodeName: string;
    metadata: ObjectMeta;
  }) => ({
    state: 'stays Terminating',
    because: `${wordsOf(absent).because}, so nothing confirms that its containers have ended`,
    steps: [
      `The API server keeps the pod until the kubelet on ${nodeName} reports that the containers have stopped`,
      `A forced deletion can corrupt data if the pod still runs. Use "kubectl delete pod ${metadata.name}${inNamespace(metadata)} --force" only if the node is gone for good`,
    ],
    next: wordsOf(absent).next,
  }),
  gracePeriod({ pod, wait }: { pod: Pod; wait: KubeletWait | undefined }) {
    const { deletionGracePeriodSeconds: seconds = 0, deletionTimestamp } = pod.metadata;
    const disruption = disruptionText(pod);
    return {
      because: `its containers have ${seconds} s to exit (the grace period), until ${deletionTimestamp?.slice(11, 19)}`,
      steps: [
        ...(wait === undefined ? [] : [waitText(wait)]),
        ...(disruption === undefined ? [] : [`It ${disruption}`]),
      ],
    };
  },
  overdue: ({ report }: { report: ExplainedCause }) => ({
    ...wordsOf(report),
    state: 'stays Terminating after its grace period',
  }),
  awaitsPod: ({ found, podName }: { found: Finding; podName: string }) => ({
    ...wordsOf(found),
    state: 'is being deleted',
    because: `it waits for pod ${podName}, which ${wordsOf(found).state}: ${wordsOf(found).because}`,
  }),
  knownFinalizer: ({ first }: { first: keyof typeof WAITS }) => ({
    because: WAITS[first],
    steps: [`Its finalizer ${first} keeps it until then`],
  }),
  otherFinalizer: ({
    finalizers,
    object: { kind, metadata },
  }: {
    finalizers: readonly string[];
    object: KubeObject;
  }) => ({
    because:
      finalizers.length === 1
        ? `it has the finalizer ${finalizers[0]}, and no controller has removed it yet`
        : `it has the finalizers ${listed(finalizers)}, and no controller has removed them yet`,
    steps: ['The API server deletes an object only after its last finalizer is removed'],
    next: harmful(
      'deletes-data',
      'Start the controller that adds this finalizer. If it no longer exists',
      `kubectl patch ${kind.toLowerCase()} ${metadata.name}${inNamespace(metadata)} --type=merge -p '{"metadata":{"finalizers":null}}'`,
    ),
  }),
  claimInUse({ users }: { users: string[] }) {
    const names = listed(users);
    const use = users.length === 1 ? `pod ${names} still uses it` : `the pods ${names} still use it`;
    return {
      because: users.length === 0 ? 'the controller that protects claims in use has not released it yet' : use,
      steps: ['Its finalizer kubernetes.io/pvc-protection keeps it while a pod uses it'],
      ...(users.length > 0 && {
        next: harmful(
          'deletes-data',
          `The claim is deleted as soon as no pod uses it. To keep its volume, set persistentVolumeReclaimPolicy: Retain on the PersistentVolume. Then stop ${names}`,
        ),
      }),
    };
  },
});

function waitText({ for: awaited, name, isSignalIgnored }: KubeletWait): string {
  if (awaited === 'pull') return `The kubelet is still pulling the image ${name}`;
  if (awaited !== 'exit')
    return `The kubelet is waiting for the ${awaited} hook of container ${name}, and sends SIGTERM only after it`;
  const reaction = isSignalIgnored === true ? 'whose main process ignores it' : 'which has not exited yet';
  return `The kubelet has sent SIGTERM to container ${name}, ${reaction}. At the end of the grace period it sends SIGKILL`;
}

const DISRUPTIONS: Readonly<Record<string, string>> = {
  EvictionByEvictionAPI: 'was evicted through the Eviction API, as in a drain',
  PreemptionByScheduler: 'was preempted by the scheduler, to make room for a pod with a higher priority',
  DeletionByTaintManager:
    'was evicted because its node had a NoExecute taint that it did not tolerate, or only for a time',
};

/** Follows the pod's name. Undefined unless Kubernetes has marked it as disrupted. */
export function disruptionText(pod: Pod): string | undefined {
  if (pod.status.reason === 'Evicted') return `was evicted by its kubelet: ${rootMessage(pod.status.message ?? '')}`;
  if (pod.status.reason === 'NodeAffinity')
    return `was rejected by its kubelet, because it did not match the labels of ${pod.spec.nodeName}`;
  const { status, reason = '', message = reason } = podCondition(pod, 'DisruptionTarget') ?? {};
  return status === 'True' ? (DISRUPTIONS[reason] ?? `was stopped: ${rootMessage(message)}`) : undefined;
}

export function isKnownFinalizer(name: string): name is keyof typeof WAITS {
  return Object.hasOwn(WAITS, name);
}

export const namespaceCauses = defineCausesOf('stays Terminating', {
  emptying: () => ({ state: 'is being deleted', because: 'the namespace controller first deletes the objects in it' }),
  podsStopping: ({ count }: { count: number }) => ({
    state: 'is being deleted',
    because: `the grace period of ${counted(count, 'pod')} is not over yet`,
  }),
  ownFinalizers: ({ foreign }: { foreign: readonly string[] }) => ({
    because: `no controller has removed ${listed(foreign)} from its finalizers`,
    next: inCluster('Start the controller that is responsible for that'),
  }),
  heldBy: ({ held: { kind, metadata }, first }: { held: KubeObject; first: string }) => ({
    because: first,
    steps: [`${kind} ${metadata.name} still has the finalizer ${metadata.finalizers?.[0]}`],
    next: inCluster(
      'See what it waits for',
      `kubelab why ${kind.toLowerCase()}/${metadata.name} -n ${metadata.namespace}`,
    ),
  }),
  discoveryFails: ({ first }: { first: string }) => ({
    because: first,
    next: inCluster('Repair or delete each APIService that is not available', 'kubectl get apiservices'),
  }),
  contentRemains: ({ name, first, others }: { name: string; first: string; others: string[] }) => ({
    because: first,
    steps: others,
    next: inCluster('List what is left', `kubectl get all,pvc,configmap -n ${name}`),
  }),
});
