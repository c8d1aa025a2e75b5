// Why does a container not run? Its image cannot be pulled, its configuration is missing, or its program ends again and
// again.
import { isPodActive } from '../../../../api/core/pod/readiness.ts';
import { RESTARTING_ALL } from '../../../../api/core/pod/spec/restart-rules.ts';
import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../../../api/core/pod/types.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { popularNameNear } from '../../../../manifests/application/hazards/commands/unpullable-image.ts';
import { pullCause } from '../../../../manifests/application/unpulled-image.ts';
import { awaitsRestart, containerFailure } from '../../../view-model/pod-health.ts';
import { shownStartFailure, withoutSecretValues } from '../../hidden-secrets.ts';
import { missingConfigIn, nameIn, reports } from '../../kubernetes-messages.ts';
import { newestEvent } from '../../object-events.ts';
import { containerNamed, isSidecarOf } from '../../owned-pods.ts';
import { defineQuestion, type ExplainedCause, type Finding, type WhySource } from '../../question.ts';
import { endCauses } from '../../wording/container-end.ts';
import { containerCauses, type FailedPull } from '../../wording/container-failing.ts';
import { inState } from '../../wording/shared.ts';
import { containerEnd, startError, startErrorOf } from './container-end.ts';

export const containerFailing = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'container-not-started',
  answer(pod, source) {
    if (!isPodActive(pod)) return undefined;
    const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
    // After the last main container, the kubelet stops the sidecars.
    const isEnding =
      containerStatuses.length > 0 &&
      containerStatuses.every((each) => each.state?.terminated && !awaitsRestart(pod, each));
    const inits = isEnding ? [] : initContainerStatuses;
    const failing =
      [...inits, ...containerStatuses].find((each) => containerFailure(each) !== undefined) ??
      containerStatuses.find((each) => pod.status.phase === 'Running' && awaitsRestart(pod, each)) ??
      inits.find(({ name, state }) => state?.terminated !== undefined && isSidecarOf(pod, name));
    if (failing === undefined) return endedForGood(pod);
    const ofVolume = imageVolumeCause(pod, failing, source);
    if (ofVolume !== undefined) return inState('unstartable', ofVolume);
    return { container: failing.name, ...failureOf(pod, failing, source) };
  },
});

/** A pod is ready only while all its main containers run, even if one of them is meant to end. */
function endedForGood({ spec, status }: Pod): Finding | undefined {
  const ended = status.containerStatuses?.find(({ state }) => state?.terminated !== undefined);
  if (ended === undefined || spec.restartPolicy !== 'Always' || status.phase !== 'Running') return undefined;
  return {
    ...containerCauses.endedForGood({ endedName: ended.name }),
    cause: 'container-completes',
    container: ended.name,
  };
}

/** After a reboot, the kubelet starts the containers again within this time. */
const BOOT_MS = 60_000;
const PULL_ERRORS: ReadonlySet<string> = new Set(['ErrImagePull', 'ImagePullBackOff', 'ErrImageNeverPull']);

function failureOf(pod: Pod, status: ContainerStatus, source: WhySource): Finding {
  const { waiting: { reason = '', message = '' } = {}, terminated } = status.state ?? {};
  const end =
    terminated ??
    (reason === 'CrashLoopBackOff' || reason === RESTARTING_ALL ? status.lastState?.terminated : undefined);
  if (end !== undefined) return endedRun(pod, status, end, source);
  const supplied =
    reason === 'CreateContainerConfigError' ? suppliedSince(pod, status.name, message, source) : undefined;
  return supplied ?? inState('unstartable', waitingCause(pod, status.name, reason, message, source));
}

function endedRun(pod: Pod, status: ContainerStatus, end: ContainerStateTerminated, source: WhySource): Finding {
  const explained = containerEnd(pod, status, end, source);
  if (explained.type === 'transient') return inState('restartingOnce', explained);
  if (end.reason === 'StartError') return inState('unstartable', explained);
  const found = inState(status.restartCount > 0 ? 'restarting' : 'failing', explained);
  const isBooting = end.reason === 'Unknown' && source.dateMs - parseDateMs(end.finishedAt ?? '') < BOOT_MS;
  return isBooting && awaitsRestart(pod, status) ? { ...found, type: 'transient' } : found;
}

function waitingCause(pod: Pod, name: string, reason: string, message: string, source: WhySource): ExplainedCause {
  if (PULL_ERRORS.has(reason)) return unpulled(pod, name, reason, message, source);
  if (reason === 'CreateContainerConfigError')
    return envFileCause(pod, name, message) ?? misconfigured(pod, name, message, source);
  if (reason !== 'PostStartHookError') return startError(pod, name, message || reason, source);
  const error = startErrorOf(message || reason);
  return {
    ...endCauses.killedByHook({ name, report: withoutSecretValues(error.trim(), pod, source) }),
    cause: 'hook-fails',
    field: ['lifecycle', 'postStart'],
    symptom: { kind: 'crash', container: name, lines: [error] },
  };
}

function imageVolumeCause(pod: Pod, { name, state }: ContainerStatus, source: WhySource): ExplainedCause | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {};
  const { volumeMounts = [], image: ownImage = '' } = containerNamed(pod, name) ?? {};
  const { volumes = [] } = pod.spec;
  for (const { name: volume, subPath } of volumeMounts) {
    const index = volumes.findIndex((each) => each.name === volume);
    const image = volumes[index]?.image?.reference;
    if (image === undefined) continue;
    if (subPath !== undefined && nameIn(message, 'image-sub-path') === subPath)
      return containerCauses.subPathUnusable({ message, image, volume, subPath });
    // The name of the container's own image can contain that of the volume's.
    const rest = ownImage.includes(image) && ownImage !== image ? message.replaceAll(ownImage, '') : message;
    if (!reason.includes('Image') || !rest.includes(image)) continue;
    const cause = pullFailure(
      pod,
      { image, of: 'volume', name: volume, message, isNever: reason === 'ErrImageNeverPull' },
      source,
    );
    return { ...cause, field: ['volumes', index, 'image', 'reference'] };
  }
  return undefined;
}

function envFileCause(pod: Pod, name: string, message: string): ExplainedCause | undefined {
  const key = nameIn(message, 'env-file-invalid');
  const { env = [] } = containerNamed(pod, name) ?? {};
  const [file, ...others] = env
    .flatMap(({ valueFrom }) => valueFrom?.fileKeyRef ?? [])
    .filter((each) => each.key === (key ?? each.key));
  if (!reports(message, 'env-file-invalid') || file === undefined) return undefined;
  // The message does not say which of several files is at fault.
  if (others.some(({ path, volumeName }) => path !== file.path || volumeName !== file.volumeName)) return undefined;
  return containerCauses.envFileInvalid({ name, file, lacksKey: key !== undefined });
}

function unpulled(pod: Pod, name: string, reason: string, message: string, source: WhySource): ExplainedCause {
  const { image = '', imagePullPolicy } = containerNamed(pod, name) ?? {};
  // The message of the back-off may leave out why the pull failed.
  const event = newestEvent(
    source,
    pod,
    ['Failed'],
    ({ message }) => reports(message, 'pull-failed') && (nameIn(message, 'pull-failed') ?? image) === image,
  );
  const isNever = reason === 'ErrImageNeverPull';
  const pull = {
    image,
    of: 'container',
    name,
    message: (isNever ? undefined : event?.message) ?? message,
    isNever,
    imagePullPolicy,
  } as const;
  return { field: ['image'], ...pullFailure(pod, pull, source) };
}

function pullFailure(pod: Pod, pull: FailedPull, source: WhySource): ExplainedCause {
  const cause = 'image-not-pulled';
  const ofBuild = pullCause(pod, pull.image, pull.message, source.application().around);
  if (ofBuild !== undefined) return { ...containerCauses.builtImageUnpulled({ pull, ofBuild }), cause };
  if (pull.isNever) return { ...containerCauses.neverPulled({ pull, pod }), cause, field: [] };
  const unpullable = containerCauses.imageUnpulled({ pull, meant: meantImage(pull.image, source) });
  return { ...unpullable, cause, ...(pull.of === 'container' && { symptom: { kind: 'pull', container: pull.name } }) };
}

function meantImage(image: string, source: WhySource): string | undefined {
  const found = source.application().around.images.find(image);
  const written = /^[\w.-]+(?=(:[^/]*)?$)/.exec(image)?.[0] ?? '';
  const near =
    found !== undefined && 'missing' in found && found.missing === 'repository' ? popularNameNear(written) : undefined;
  return near && image.replace(written, near);
}

/** The status keeps its message until the kubelet tries again. `name`: the container, or undefined for a volume. */
export function suppliedSince(
  { metadata }: Pod,
  name: string | undefined,
  message: string,
  source: WhySource,
): Finding | undefined {
  const missed = missingConfigIn(message);
  if (missed === undefined) return undefined;
  const found = source
    .list(`${missed.kind.toLowerCase()}s`, metadata.namespace)
    .find((each) => each.metadata.name === missed.name);
  if (found === undefined || (missed.key !== undefined && valueAt(found, ['data', missed.key]) === undefined))
    return undefined;
  return {
    ...containerCauses.configSupplied({ name, title: `${found.kind} ${missed.name}`, key: missed.key }),
    type: 'transient',
  };
}

function misconfigured(pod: Pod, name: string, message: string, source: WhySource): ExplainedCause {
  if (reports(message, 'root-user-set')) return { ...containerCauses.rootUserSet({ name }), cause: 'runs-as-root' };
  if (reports(message, 'non-root-unmet'))
    return { ...containerCauses.imageRunsAsRoot({ name, message }), cause: 'runs-as-root' };
  return {
    ...containerCauses.configMissing({ name, message: shownStartFailure(message, pod, source) }),
    symptom: { kind: 'config', container: name, lines: [message] },
  };
}
