// Why does a pod with a node not start? An init container still runs, a volume cannot be mounted, or the kubelet is gone.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { type Advice, inCluster, safe } from '../../../base/text/repair-harm.ts';
import { absentKubelet } from './absent-kubelet.ts';
import { heldDisk } from './held-disk.ts';
import { reports, runtimeCause } from './kubernetes-messages.ts';
import { unpreparedDevice } from './missing-device.ts';
import { ownMistakes } from './mistakes.ts';
import { newestEvent } from './object-events.ts';
import { defineQuestion, type Finding, type WhySource } from './question.ts';
import { inNamespace, rootMessage } from './words.ts';
import { withoutSecretValues } from './hidden-secrets.ts';

const STATE = 'does not start';

export const podNotStarted = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'volume-not-mounted',
  answer(pod, source) {
    const { metadata, spec, status } = pod;
    if (!spec.nodeName || isPodTerminal(pod) || status.phase !== 'Pending') return undefined;
    const absent = absentKubelet(source, spec.nodeName);
    if (absent !== undefined)
      return {
        state: STATE,
        cause: 'node-unavailable',
        because: `${absent.because}, so nothing starts its containers`,
        next: absent.repair,
      };
    // A sidecar that has started holds nothing up.
    const isSidecar = (name: string): boolean => spec.initContainers?.find((each) => each.name === name)?.restartPolicy === 'Always';
    const init = status.initContainerStatuses?.find(
      ({ name, state, started }) => state?.running !== undefined && !(isSidecar(name) && started === true),
    );
    if (init !== undefined) {
      return {
        state: STATE,
        cause: 'init-container-waits',
        because: `its init container ${init.name} is still running`,
        symptom: { kind: 'waiting', container: init.name, lines: source.lastWords(pod, init.name) },
        steps: [
          lastWordsStep(source, pod, init.name),
          'The other containers start after the last init container has ended with exit code 0',
        ].filter((text) => text !== ''),
        next: inCluster('See what it is waiting for', `kubectl logs ${metadata.name} -c ${init.name}${inNamespace(metadata)}`),
      };
    }
    const device = unpreparedDevice(pod, source);
    if (device !== undefined) return { cause: 'device-claim-invalid', ...device, state: STATE, hasCause: true };
    return (
      unmounted(pod, source) ??
      endlessHook(pod, source) ?? {
        state: 'is starting',
        cause: 'starting',
        because: 'the kubelet is preparing its volumes, network and images',
      }
    );
  },
});

function lastWordsStep(source: WhySource, pod: Pod, container: string): string {
  const words = withoutSecretValues(source.lastWords(pod, container).at(-1) ?? '', pod, source);
  return words === '' ? '' : `Its last output was: ${words}`;
}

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

function unmounted(pod: Pod, source: WhySource): Finding | undefined {
  const event = newestEvent(source, pod, ['FailedMount', 'FailedAttachVolume', 'FailedCreatePodSandBox']);
  if (event?.message === undefined) return undefined;
  if (event.reason === 'FailedCreatePodSandBox') {
    const { runtimeClassName, nodeName } = pod.spec;
    if (reports(event.message, 'sandbox-out-of-memory')) {
      const steps = [`The kubelet reports: ${event.message}`];
      const symptom = { kind: 'memory', lines: [event.message] } as const;
      return {
        state: STATE,
        cause: 'out-of-memory',
        because: rootMessage(event.message),
        steps,
        next: safe('Raise resources.limits.memory'),
        symptom,
      };
    }
    const next =
      runtimeClassName === undefined
        ? inCluster('Look at its node', `kubectl describe node ${nodeName}`)
        : safe(
            `Add the handler of RuntimeClass ${runtimeClassName} to the container runtime of ${nodeName}, or remove spec.runtimeClassName`,
          );
    return {
      state: STATE,
      cause: runtimeCause(event.message),
      because: rootMessage(event.message),
      steps: [`The kubelet reports: ${event.message}`],
      next,
    };
  }
  const steps = [`The kubelet reports: ${event.message}`];
  const held = heldDisk(pod, source);
  if (held !== undefined) return { state: STATE, ...held, steps };
  const symptom = { kind: 'mount', lines: [event.message] } as const;
  return { state: STATE, because: rootMessage(event.message), steps, next: mountAdvice(event.message, pod), symptom };
}

/** The status of such a pod is that of one that is starting. */
function endlessHook(pod: Pod, source: WhySource): Finding | undefined {
  const mistake = ownMistakes(pod, source).find(({ name, path }) => name === 'container-never-ends' && path.includes('postStart'));
  return mistake && { state: STATE, cause: 'mistake', mistake, because: mistake.because, next: mistake.repair };
}
