// Why does a pod with a node not start? An init container still runs, a volume cannot be mounted, or the kubelet is
// gone.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import { isPodTerminal, podCondition } from '../../../../api/core/pod/readiness.ts';
import { allContainers } from '../../../../api/core/pod/spec/used-features.ts';
import type { ContainerStatus, Pod } from '../../../../api/core/pod/types.ts';
import { controllerOf } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { withoutSecretValues } from '../../hidden-secrets.ts';
import { reports, runtimeCause } from '../../kubernetes-messages.ts';
import { ownMistakes } from '../../mistakes.ts';
import { changeDateMs, eventDateMs, newestEvent } from '../../object-events.ts';
import { claimNamesOf, isSidecarOf, restartsOf } from '../../owned-pods.ts';
import { defineQuestion, type ExplainedCause, type Finding, type WhySource } from '../../question.ts';
import { diskCauses, startCauses } from '../../wording/pod-not-started.ts';
import { inState, predictedBy, withoutComponent } from '../../wording/shared.ts';
import { absentKubelet } from '../absent-component.ts';
import { unpreparedDevice } from '../scheduling/missing-device.ts';
import { lastReport } from '../unexplained.ts';
import { containerEnd } from './container-end.ts';
import { suppliedSince } from './container-failing.ts';
import { probeFinding } from './pod-not-ready.ts';
import { isLooping } from './pod-restarted.ts';

export const podNotStarted = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'volume-not-mounted',
  answer(pod, source) {
    const { spec, status } = pod;
    if (!spec.nodeName || isPodTerminal(pod) || status.phase !== 'Pending') return undefined;
    const absent = absentKubelet(source, spec.nodeName);
    // Only the scheduler and a kubelet write conditions.
    const isMisnamed = status.conditions === undefined && absent?.diagnosis.variant === 'nodeGone';
    if (isMisnamed)
      return { ...startCauses.noSuchNode({ nodeName: spec.nodeName }), cause: 'no-node', field: ['nodeName'] };
    if (absent !== undefined)
      return { ...inState('unstarted', withoutComponent(absent, 'start')), cause: 'node-unavailable' };
    const init = status.initContainerStatuses?.find(
      // A sidecar that has started holds nothing up.
      ({ name, state, started }) => state?.running !== undefined && !(isSidecarOf(pod, name) && started === true),
    );
    if (init !== undefined) return runningInit(pod, init, source);
    const device = unpreparedDevice(pod, source);
    if (device !== undefined) return { cause: 'device-claim-invalid', ...inState('unstarted', device) };
    // The kubelet pulls only after it has mounted the volumes, so older events no longer count.
    const wait = source.kubeletWait?.(pod);
    if (wait?.for === 'pull') return { ...startCauses.pulling({ image: wait.name }), cause: 'starting' };
    const hasSandbox = podCondition(pod, 'PodReadyToStartContainers')?.status === 'True';
    return (hasSandbox ? undefined : unmounted(pod, source)) ?? endlessHook(pod, source) ?? unstarted(pod, source);
  },
});

/** After six minutes, the controller detaches a disk even from a node that does not answer. */
const DETACH_MS = 420_000;
/** A healthy hook, or a step of a pod's start, can take this long. */
const PATIENCE_SECONDS = 120;

/**
 * While the hook runs, the kubelet does nothing else for the pod: it neither updates the status nor begins a deletion.
 */
export const hookWaits = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'hook-waits',
  answer(pod, source) {
    const hooked = allContainers(pod.spec).filter(({ lifecycle }) => lifecycle?.postStart !== undefined);
    const wait = hooked.length > 0 ? source.kubeletWait?.(pod) : undefined;
    if (wait?.for !== 'postStart' || absentKubelet(source, pod.spec.nodeName ?? '') !== undefined) return undefined;
    // In a crash loop, the last end says more than a hook that has just begun.
    if (restartsOf(pod) > 0 && wait.seconds < PATIENCE_SECONDS) return undefined;
    const endless = pod.metadata.deletionTimestamp === undefined ? endlessHook(pod, source) : undefined;
    const handler = hooked.find(({ name }) => name === wait.name)?.lifecycle?.postStart;
    const isYoung = wait.seconds < PATIENCE_SECONDS + (handler?.sleep?.seconds ?? 0);
    return (
      endless ?? {
        ...startCauses.hookRuns({ name: wait.name, metadata: pod.metadata, isYoung }),
        container: wait.name,
        field: ['lifecycle', 'postStart'],
        ...(isYoung && { type: 'transient' }),
      }
    );
  },
});

function runningInit(pod: Pod, init: ContainerStatus, source: WhySource): Finding {
  const { name, restartCount } = init;
  if (isSidecarOf(pod, name)) return { cause: 'starting', container: name, ...probeFinding(pod, init, source) };
  const end = init.lastState?.terminated;
  if (end !== undefined && restartCount > 1 && end.exitCode !== 0 && isLooping(init, source.dateMs))
    return inState('restarting', containerEnd(pod, init, end, source));
  const lines = source.lastWords(pod, name);
  return {
    ...startCauses.initContainerRuns({
      name,
      output: withoutSecretValues(lines.at(-1) ?? '', pod, source),
      metadata: pod.metadata,
    }),
    cause: 'init-container-waits',
    symptom: { kind: 'waiting', container: name, lines },
  };
}

function unstarted(pod: Pod, source: WhySource): Finding {
  const isStalled = source.dateMs - changeDateMs(pod) > PATIENCE_SECONDS * 1000;
  return {
    ...(isStalled ? inState('unstarted', lastReport(pod, source)) : startCauses.unreported()),
    cause: 'starting',
  };
}

function unmounted(pod: Pod, source: WhySource): Finding | undefined {
  const event = newestEvent(source, pod, ['FailedMount', 'FailedAttachVolume', 'FailedCreatePodSandBox']);
  const held = heldDisk(pod, source, event !== undefined);
  if (event?.message === undefined) return held && inState('unstarted', held);
  const { message } = event;
  const isOfSandbox = event.reason === 'FailedCreatePodSandBox';
  const failure = startCauses.setupFails({ message, pod, isOfSandbox });
  if (isOfSandbox) {
    if (!reports(message, 'sandbox-out-of-memory')) return { ...failure, cause: runtimeCause(message) };
    return { ...failure, cause: 'out-of-memory', symptom: { kind: 'memory', lines: [message] } };
  }
  if (held !== undefined) return { ...held, ...startCauses.diskHeld({ message, held }) };
  // No other pod holds the disk.
  if (reports(message, 'disk-attached-elsewhere') && source.dateMs - eventDateMs(event) < DETACH_MS)
    return { ...startCauses.diskMoves({ message }), cause: 'starting' };
  const symptom = { kind: 'mount', lines: [message] } as const;
  return suppliedSince(pod, undefined, message, source) ?? { ...failure, symptom };
}

/** The status of such a pod is that of one that is starting. */
function endlessHook(pod: Pod, source: WhySource): Finding | undefined {
  const mistake = ownMistakes(pod, source).find(
    ({ name, path }) => name === 'container-never-ends' && path.includes('postStart'),
  );
  return mistake && { ...inState('unstarted', predictedBy(mistake)), cause: 'mistake' };
}

/**
 * The controller reports a conflict once for each node, so a later pod has no event. Then the disk's attachment must
 * show it.
 */
function heldDisk(pod: Pod, source: WhySource, isReported: boolean): ExplainedCause | undefined {
  const { namespace } = pod.metadata;
  if (claimNamesOf(pod).length === 0) return undefined;
  for (const { metadata, spec } of source.list<PersistentVolumeClaim>('persistentvolumeclaims', namespace)) {
    if (!claimNamesOf(pod).includes(metadata.name) || spec.accessModes?.some((mode) => mode.endsWith('Many')) === true)
      continue;
    const isElsewhere = (other: Pod): boolean =>
      other.spec.nodeName !== undefined && other.spec.nodeName !== pod.spec.nodeName;
    const users = source
      .list<Pod>('pods', namespace)
      .filter((other) => isElsewhere(other) && claimNamesOf(other).includes(metadata.name));
    const holder = users.find(
      (other) =>
        !isPodTerminal(other) && other.status.containerStatuses?.some(({ containerID }) => containerID !== undefined),
    );
    if (holder === undefined || !(isReported || staysWith(holder, spec.volumeName, source))) continue;
    const claim = metadata.name;
    if (holder.metadata.deletionTimestamp !== undefined) {
      const isLeaving = absentKubelet(source, holder.spec.nodeName ?? '') === undefined;
      return { ...diskCauses.held({ claim, holder, until: 'deleted' }), type: isLeaving ? 'transient' : undefined };
    }
    const { around } = source.application();
    const isUpdate =
      around.topOwner(holder) === around.topOwner(pod) && controllerOf(holder)?.uid !== controllerOf(pod)?.uid;
    return diskCauses.held({ claim, holder, until: isUpdate ? 'updated' : 'forever' });
  }
  return undefined;
}

function staysWith({ metadata, spec }: Pod, volume: string | undefined, source: WhySource): boolean {
  const [only, other] = source
    .list('volumeattachments')
    .filter((each) => valueAt(each, ['spec', 'source', 'persistentVolumeName']) === volume);
  return (
    metadata.deletionTimestamp === undefined &&
    other === undefined &&
    valueAt(only, ['spec', 'nodeName']) === spec.nodeName
  );
}
