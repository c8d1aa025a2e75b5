// Why does a container not run? Its image cannot be pulled, its configuration is missing, or its program ends again and again.
import { isPodActive } from '../../api/core/pod/readiness.ts';
import { RESTARTING_ALL } from '../../api/core/pod/spec/restart-rules.ts';
import { allContainers } from '../../api/core/pod/spec/used-features.ts';
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { popularNameNear } from '../../manifests/application/hazards/commands/unpullable-image.ts';
import { pullCause } from '../../manifests/application/unpulled-image.ts';
import { awaitsRestart, containerFailure } from '../view/pod-health.ts';
import { containerEnd, startErrorOf } from './container-end.ts';
import { withoutSecretValues } from './hidden-secrets.ts';
import { missingConfigIn, nameIn, reports, runtimeCause } from './kubernetes-messages.ts';
import { newestEvent } from './object-events.ts';
import { isSidecarOf } from './owned-pods.ts';
import { defineQuestion, type Finding, type WhySource } from './question.ts';
import { endCauses } from './wording/container-end.ts';
import { containerCauses } from './wording/container-failing.ts';
import { inState } from './wording/shared.ts';

export const containerFailing = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'container-not-started',
  answer(pod, source) {
    if (!isPodActive(pod)) return undefined;
    const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
    // After the last main container, the kubelet stops the sidecars.
    const isEnding = containerStatuses.length > 0 && containerStatuses.every((each) => each.state?.terminated && !awaitsRestart(pod, each));
    const inits = isEnding ? [] : initContainerStatuses;
    const failing =
      [...inits, ...containerStatuses].find((each) => containerFailure(each) !== undefined) ??
      containerStatuses.find((each) => pod.status.phase === 'Running' && awaitsRestart(pod, each)) ??
      inits.find(({ name, state }) => state?.terminated !== undefined && isSidecarOf(pod, name));
    if (failing === undefined) return endedForGood(pod);
    return imageVolumeFinding(pod, failing, source) ?? { container: failing.name, ...failureOf(pod, failing, source) };
  },
});

/** A pod is ready only while all its main containers run, even if one of them is meant to end. */
function endedForGood({ spec, status }: Pod): Finding | undefined {
  const ended = status.containerStatuses?.find(({ state }) => state?.terminated !== undefined);
  if (ended === undefined || spec.restartPolicy !== 'Always' || status.phase !== 'Running') return undefined;
  return { ...containerCauses.endedForGood({ endedName: ended.name }), cause: 'container-completes', container: ended.name };
}

/** The container never ran: its message says why. */
const START_ERROR = 'StartError';

/** After a reboot, the kubelet starts the containers again within this time. */
const BOOT_MS = 60_000;

function failureOf(pod: Pod, status: ContainerStatus, source: WhySource): Finding {
  const { waiting, terminated } = status.state ?? {};
  const end =
    terminated ?? (waiting?.reason === 'CrashLoopBackOff' || waiting?.reason === RESTARTING_ALL ? status.lastState?.terminated : undefined);
  if (end !== undefined) {
    const afterRun = status.restartCount > 0 ? 'restarting' : 'failing';
    const state = end.reason === START_ERROR ? 'unstartable' : afterRun;
    const explained = containerEnd(pod, status, end, source);
    const found = inState(explained.isTransient ? 'restartingOnce' : state, explained);
    const isBooting = end.reason === 'Unknown' && source.dateMs - parseDateMs(end.finishedAt ?? '') < BOOT_MS;
    return isBooting && awaitsRestart(pod, status) ? { ...found, isTransient: true } : found;
  }
  const error = startErrorOf(waiting?.message ?? waiting?.reason ?? '');
  const ofOwnImage = /^(?:ErrImage|ImagePull)/.test(waiting?.reason ?? '') ? ownImageFinding(pod, status, source) : undefined;
  if (ofOwnImage !== undefined) return ofOwnImage;
  switch (waiting?.reason) {
    case 'ErrImagePull':
    case 'ImagePullBackOff':
      return unpulled(pod, status, waiting.message ?? '', source);
    case 'ErrImageNeverPull':
      return {
        ...containerCauses.neverPulled({ name: status.name, nodeName: pod.spec.nodeName, message: waiting.message }),
        cause: 'image-not-pulled',
      };
    case 'CreateContainerConfigError':
      return (
        envFileFinding(pod, status) ??
        suppliedSince(pod, status.name, waiting.message ?? '', source) ??
        misconfigured(status, waiting.message ?? '')
      );
    case 'PostStartHookError':
      return inState('unstartable', {
        ...endCauses.killedByHook({ name: status.name, report: withoutSecretValues(error.trim(), pod, source) }),
        cause: 'hook-fails',
        field: ['lifecycle', 'postStart'],
        symptom: { kind: 'crash', container: status.name, lines: [error] },
      });
    default:
      return {
        ...containerCauses.startError({ name: status.name, error: withoutSecretValues(error.trim(), pod, source) }),
        cause: runtimeCause(waiting?.message ?? ''),
        symptom: { kind: 'crash', container: status.name, lines: [error] },
      };
  }
}

function imageVolumeFinding(pod: Pod, { name, state }: ContainerStatus, source: WhySource): Finding | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {};
  const container = allContainers(pod.spec).find((each) => each.name === name);
  for (const { name: volume, subPath } of container?.volumeMounts ?? []) {
    const index = (pod.spec.volumes ?? []).findIndex((each) => each.name === volume);
    const image = pod.spec.volumes?.[index]?.image?.reference;
    if (image === undefined) continue;
    if (subPath !== undefined && nameIn(message, 'image-sub-path') === subPath) {
      if (reports(message, 'sub-path-is-file'))
        return { ...containerCauses.subPathIsFile({ message, image, volume, subPath }), hasCause: true };
      return { ...containerCauses.subPathMissing({ message, image, volume, subPath }), hasCause: true };
    }
    // The name of the container's own image can contain that of the volume's.
    const rest = container?.image?.includes(image) && container.image !== image ? message.replaceAll(container.image, '') : message;
    if (!reason.includes('Image') || !rest.includes(image)) continue;
    const own = pullCause(pod, image, message, source.application().around);
    const facts = { cause: 'image-not-pulled', field: ['volumes', index, 'image', 'reference'] } as const;
    if (own) return { ...containerCauses.builtVolumeImageUnpulled({ message, image, volume, own }), ...facts, hasCause: true };
    const meant = meantImage(image, source);
    return { ...containerCauses.volumeImageUnpulled({ message, image, volume, waitingReason: reason, meant }), ...facts, hasCause: true };
  }
  return undefined;
}

function envFileFinding({ spec }: Pod, { name, state }: ContainerStatus): Finding | undefined {
  const { message } = state?.waiting ?? {};
  const key = nameIn(message, 'env-file-invalid');
  const { env = [] } = allContainers(spec).find((each) => each.name === name) ?? {};
  const [file, ...others] = env.flatMap(({ valueFrom }) => valueFrom?.fileKeyRef ?? []).filter((each) => each.key === (key ?? each.key));
  if (!reports(message, 'env-file-invalid') || file === undefined) return undefined;
  // The message does not say which of several files is at fault.
  if (others.some(({ path, volumeName }) => path !== file.path || volumeName !== file.volumeName)) return undefined;
  return {
    ...containerCauses.envFileInvalid({ key, name, path: file.path, volumeName: file.volumeName, fileKey: file.key }),
    hasCause: true,
  };
}

/** For an image that the user has built. */
function ownImageFinding(pod: Pod, { name, state }: ContainerStatus, source: WhySource): Finding | undefined {
  const { image = '' } = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((each) => each.name === name) ?? {};
  const message = state?.waiting?.message ?? '';
  const cause = pullCause(pod, image, message, source.application().around);
  if (cause === undefined) return undefined;
  return {
    ...containerCauses.builtImageUnpulled({ message, image, name, cause }),
    cause: 'image-not-pulled',
    field: ['image'],
    hasCause: true,
  };
}

function unpulled(pod: Pod, { name }: ContainerStatus, message: string, source: WhySource): Finding {
  const container = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((each) => each.name === name);
  const image = container?.image ?? '';
  // The message of the back-off may leave out why the pull failed.
  const failed =
    newestEvent(source, pod, ['Failed'], (event) => reports(event.message, 'pull-failed') && !isAboutOtherImage(event.message, image))
      ?.message ?? message;
  const meant = meantImage(image, source);
  return {
    ...containerCauses.imageUnpulled({ image, name, failed, container, meant }),
    cause: 'image-not-pulled',
    field: ['image'],
    symptom: { kind: 'pull', container: name },
    hasCause: true,
  };
}

function isAboutOtherImage(message: string | undefined, image: string): boolean {
  return (nameIn(message, 'pull-failed') ?? image) !== image;
}

function meantImage(image: string, source: WhySource): string | undefined {
  const found = source.application().around.images.find(image);
  const written = /^[\w.-]+(?=(:[^/]*)?$)/.exec(image)?.[0] ?? '';
  const near = found !== undefined && 'missing' in found && found.missing === 'repository' ? popularNameNear(written) : undefined;
  return near && image.replace(written, near);
}

/** The status keeps its message until the kubelet tries again. `name`: the container, or undefined for a volume. */
export function suppliedSince({ metadata }: Pod, name: string | undefined, message: string, source: WhySource): Finding | undefined {
  const missed = missingConfigIn(message);
  if (missed === undefined) return undefined;
  const found = source.list(`${missed.kind.toLowerCase()}s`, metadata.namespace).find((each) => each.metadata.name === missed.name);
  if (found === undefined || (missed.key !== undefined && valueAt(found, ['data', missed.key]) === undefined)) return undefined;
  return { ...containerCauses.configSupplied({ name, title: `${found.kind} ${missed.name}`, key: missed.key }), isTransient: true };
}

function misconfigured({ name }: ContainerStatus, message: string): Finding {
  if (reports(message, 'root-user-set')) {
    return { ...containerCauses.rootUserSet({ name }), cause: 'runs-as-root' };
  }
  if (reports(message, 'non-root-unmet')) {
    return { ...containerCauses.imageRunsAsRoot({ name, message }), cause: 'runs-as-root' };
  }
  return { ...containerCauses.configMissing({ name, message }), symptom: { kind: 'config', container: name, lines: [message] } };
}
