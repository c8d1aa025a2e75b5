// The sentences and repairs for the causes that pod-not-started.ts and held-disk.ts find.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ObjectMeta } from '../../../api/shared/object/object.ts';
import { type Advice, harmful, inCluster, lastResort, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { defineCauses, defineCausesOf, wordsOf } from '../diagnosis.ts';
import { reports } from '../kubernetes-messages.ts';
import type { ExplainedCause } from '../question.ts';
import { inNamespace, rootMessage } from '../words.ts';

export const startCauses = defineCausesOf('does not start', {
  noSuchNode: ({ nodeName }: { nodeName: string }) => ({
    because: `its nodeName is ${nodeName}, and no node has that name`,
    steps: ['nodeName bypasses the scheduler. Kubernetes deletes such a pod after about a minute'],
    next: safe('Correct or remove spec.nodeName'),
  }),
  initContainerRuns: ({ name, output, metadata }: { name: string; output: string; metadata: ObjectMeta }) => ({
    because: `its init container ${name} is still running`,
    steps: [
      ...(output === '' ? [] : [`Its last output was: ${output}`]),
      'The other containers only start once every init container has finished successfully',
    ],
    next: inCluster('See what it is waiting for', `kubectl logs ${metadata.name} -c ${name}${inNamespace(metadata)}`),
  }),
  unreported: () => ({
    state: 'is starting',
    because: 'the kubelet has not reported all its containers as started yet',
  }),
  pulling: ({ image }: { image: string }) => ({
    state: 'is starting',
    because: `the kubelet is pulling the image ${image}`,
  }),
  hookRuns({ name, metadata, isYoung }: { name: string; metadata: ObjectMeta; isYoung: boolean }) {
    const because = `the kubelet is waiting for the postStart hook of container ${name}`;
    if (metadata.deletionTimestamp === undefined)
      return {
        state: isYoung ? 'is starting' : 'does not start',
        because,
        steps: [
          'The hook has no timeout. Until it ends, the container does not count as running, and later containers do not start',
        ],
        next: isYoung
          ? NO_ADVICE
          : safe('Make lifecycle.postStart end, or move the wait into an init container or a startupProbe'),
      };
    const force = `kubectl delete pod ${metadata.name}${inNamespace(metadata)} --force`;
    return {
      state: isYoung ? 'is being deleted' : 'stays Terminating',
      because,
      steps: ['The kubelet begins to stop the pod only after the hook has ended, whatever the grace period'],
      next: isYoung
        ? NO_ADVICE
        : lastResort(
            'Supply what the hook waits for',
            'deletes-data',
            `"${force}" removes the pod, but its container may keep running`,
          ),
    };
  },
  diskHeld: ({ message, held }: { message: string; held: ExplainedCause }) => ({
    ...wordsOf(held),
    steps: [`The kubelet reports: ${message}`],
  }),
  diskMoves: ({ message }: { message: string }) => ({
    state: 'is starting',
    because: 'its disk was still attached to another node, and has to move first',
    steps: [`The controller reported: ${message}`],
  }),
  setupFails: ({ message, pod, isOfSandbox }: { message: string; pod: Pod; isOfSandbox: boolean }) => ({
    because: rootMessage(message),
    steps: [`The kubelet reports: ${message}`],
    next: isOfSandbox ? sandboxAdvice(message, pod) : mountAdvice(message, pod),
  }),
});

function sandboxAdvice(message: string, { spec: { runtimeClassName, nodeName } }: Pod): Advice {
  if (reports(message, 'sandbox-out-of-memory')) return safe('Raise resources.limits.memory');
  if (runtimeClassName === undefined || !reports(message, 'runtime-missing'))
    return inCluster('Look at its node', `kubectl describe node ${nodeName}`);
  return safe(
    `Add the handler of RuntimeClass ${runtimeClassName} to the container runtime of ${nodeName}, or remove spec.runtimeClassName`,
  );
}

function mountAdvice(message: string, { metadata, spec }: Pod): Advice {
  if (reports(message, 'host-path-missing'))
    return safe(
      `hostPath names a path on ${spec.nodeName}, not on your computer. Create it there, or mount a ConfigMap instead`,
    );
  if (reports(message, 'no-volume-plugin'))
    return safe(
      `The kubelet of ${spec.nodeName} cannot mount image volumes. Upgrade it, or turn on its feature gate ImageVolume`,
    );
  if (reports(message, 'certificate-pending'))
    return inCluster(
      'The controller of the signer must issue the certificate',
      `kubectl get podcertificaterequests${inNamespace(metadata)}`,
    );
  if (reports(message, 'trust-bundle-missing'))
    return inCluster(
      'Create the bundle, or compare its name, signer and labels',
      'kubectl get clustertrustbundles --show-labels',
    );
  return inCluster(
    'Compare the volume with its events',
    `kubectl describe pod ${metadata.name}${inNamespace(metadata)}`,
  );
}

const ADVICE = {
  deleted: safe('Wait until that pod is gone and its disk is detached'),
  updated: harmful('downtime', 'Set strategy.type: Recreate in the Deployment. The volume is correct'),
  forever: harmful(
    'hides-data',
    'Give each pod its own claim, as a StatefulSet does, or use a volume with ReadWriteMany',
  ),
};

export const diskCauses = defineCauses({
  held({ claim, holder, until }: { claim: string; holder: Pod; until: keyof typeof ADVICE }) {
    const because = `only one node can mount its claim ${claim}, and pod ${holder.metadata.name} holds the disk on ${holder.spec.nodeName}`;
    const deadlock = until === 'updated' ? '; a rolling update keeps that pod until this one is ready' : '';
    return { because: `${because}${deadlock}`, next: ADVICE[until] };
  },
});
