// The sentences and repairs for the causes that pod-not-started.ts finds.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ObjectMeta } from '../../../api/shared/object/object.ts';
import { type Advice, inCluster, safe, NO_ADVICE, lastResort } from '../../../base/text/repair-harm.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { type Advised, defineCauses, type Diagnosed, wordsOf } from '../diagnosis.ts';
import { reports } from '../kubernetes-messages.ts';
import type { ExplainedCause } from '../question.ts';
import { inNamespace, rootMessage } from '../words.ts';

const STATE = 'does not start';

export const startCauses = defineCauses({
  noKubelet: ({ absent }: { absent: Diagnosed<Advised> }) => ({
    state: STATE,
    because: `${wordsOf(absent).because}, so nothing starts its containers`,
    next: wordsOf(absent).next,
  }),
  noSuchNode: ({ nodeName }: { nodeName: string }) => ({
    state: STATE,
    because: `its nodeName is ${nodeName}, and no node has that name`,
    steps: ['nodeName bypasses the scheduler. Kubernetes deletes such a pod after about a minute'],
    next: safe('Correct or remove spec.nodeName'),
  }),
  initContainerRuns: ({ initName, output, metadata }: { initName: string; output: string; metadata: ObjectMeta }) => ({
    state: STATE,
    because: `its init container ${initName} is still running`,
    steps: [
      output === '' ? '' : `Its last output was: ${output}`,
      'The other containers start after the last init container has ended with exit code 0',
    ].filter((text) => text !== ''),
    next: inCluster('See what it is waiting for', `kubectl logs ${metadata.name} -c ${initName}${inNamespace(metadata)}`),
  }),
  unreported: () => ({ state: 'is starting', because: 'the kubelet has not reported all its containers as started yet' }),
  pulling: ({ image }: { image: string }) => ({ state: 'is starting', because: `the kubelet is pulling the image ${image}` }),
  hookRuns({ name, metadata, isYoung }: { name: string; metadata: ObjectMeta; isYoung: boolean }) {
    const because = `the kubelet is waiting for the postStart hook of container ${name}`;
    if (metadata.deletionTimestamp === undefined)
      return {
        state: isYoung ? 'is starting' : STATE,
        because,
        steps: ['The hook has no timeout. Until it ends, the container does not count as running, and later containers do not start'],
        next: isYoung ? NO_ADVICE : safe('Make lifecycle.postStart end, or move the wait into an init container or a startupProbe'),
      };
    const force = `kubectl delete pod ${metadata.name}${inNamespace(metadata)} --force`;
    return {
      state: isYoung ? 'is being deleted' : 'stays Terminating',
      because,
      steps: ['The kubelet begins to stop the pod only after the hook has ended, whatever the grace period'],
      next: isYoung
        ? NO_ADVICE
        : lastResort('Supply what the hook waits for', 'deletes-data', `"${force}" removes the pod, but its container may keep running`),
    };
  },
  sandboxOutOfMemory: ({ message }: { message: string }) => ({
    state: STATE,
    because: rootMessage(message),
    steps: [`The kubelet reports: ${message}`],
    next: safe('Raise resources.limits.memory'),
  }),
  sandboxFails: ({
    runtimeClassName,
    nodeName,
    message,
  }: {
    runtimeClassName: string | undefined;
    nodeName: string | undefined;
    message: string;
  }) => ({
    state: STATE,
    because: rootMessage(message),
    steps: [`The kubelet reports: ${message}`],
    next:
      runtimeClassName === undefined
        ? inCluster('Look at its node', `kubectl describe node ${nodeName}`)
        : safe(
            `Add the handler of RuntimeClass ${runtimeClassName} to the container runtime of ${nodeName}, or remove spec.runtimeClassName`,
          ),
  }),
  diskHeld: ({ message, held }: { message: string; held: ExplainedCause }) => ({
    state: STATE,
    ...wordsOf(held),
    steps: [`The kubelet reports: ${message}`],
  }),
  diskMoves: ({ message }: { message: string }) => ({
    state: 'is starting',
    because: 'its disk was still attached to another node, and has to move first',
    steps: [`The controller reported: ${message}`],
  }),
  mountFails: ({ message, pod }: { message: string; pod: Pod }) => ({
    state: STATE,
    because: rootMessage(message),
    steps: [`The kubelet reports: ${message}`],
    next: mountAdvice(message, pod),
  }),
  endlessHook: ({ mistake }: { mistake: Mistake }) => ({ state: STATE, because: mistake.because, next: mistake.repair }),
});

function mountAdvice(message: string, { metadata, spec }: Pod): Advice {
  if (reports(message, 'host-path-missing'))
    return safe(`hostPath names a path on ${spec.nodeName}, not on your computer. Create it there, or mount a ConfigMap instead`);
  if (reports(message, 'no-volume-plugin'))
    return safe(`The kubelet of ${spec.nodeName} cannot mount image volumes. Upgrade it, or turn on its feature gate ImageVolume`);
  if (reports(message, 'certificate-pending'))
    return inCluster(
      'The controller of the signer must issue the certificate',
      `kubectl get podcertificaterequests${inNamespace(metadata)}`,
    );
  if (reports(message, 'trust-bundle-missing'))
    return inCluster('Create the bundle, or compare its name, signer and labels', 'kubectl get clustertrustbundles --show-labels');
  return inCluster('Compare the volume with its events', `kubectl describe pod ${metadata.name}${inNamespace(metadata)}`);
}
