// Finds the cause of a container's failure from what it printed, and from the requests that it sent.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ObservedName } from '../../../base/causes/catalogue.ts';
import { definitionOf } from '../../../manifests/application/assumptions/known-image.ts';
import { refusalOf } from '../facts/forbidden.ts';
import { withoutSecretEvidence, withoutSecretValues } from '../hidden-secrets.ts';
import { containerNamed } from '../owned-pods.ts';
import type { Ask, Symptom, WhySource } from '../question.ts';
import { programCauses } from '../wording/read-errors.ts';
import { missingProgram, unexecutable, unknownOption } from './command-errors.ts';
import { type Failure, mountedAt, mountFieldOf, pathsIn, type Reader, type Reading } from './failure.ts';
import { deniedWrite, faultyFile, fullVolume, missingFile, readOnlyWrite } from './file-errors.ts';
import { lostRequest, noConnection, takenPort, unknownHost } from './network-errors.ts';
import { failedProbe } from './probe-errors.ts';

/** The exact ones first: many messages also name a file and a line. */
const READERS: readonly (readonly [Reader, ObservedName])[] = [
  [fullVolume, 'volume-full'],
  [unwrittenFile, 'file-missing'],
  [unexecutable, 'program-not-executable'],
  [missingProgram, 'program-missing'],
  [failedProbe, 'probe-mismatch'],
  [takenPort, 'port-taken'],
  [unknownHost, 'call-fails'],
  [readOnlyWrite, 'write-denied'],
  [unknownOwner, 'write-denied'],
  [deniedWrite, 'write-denied'],
  [missingFile, 'file-missing'],
  [unknownOption, 'option-unknown'],
  [noConnection, 'call-fails'],
  [faultyFile, 'file-rejected'],
];
const PROBE_READERS = READERS.filter(([read]) => [unwrittenFile, missingProgram, failedProbe].includes(read));

/** Longer lines are data, and the patterns would take long. */
const MAX_CHARACTERS = 1_000;
const LIMITED: Reading = { ...programCauses.notSimulated(), cause: 'not-simulated', isAssumed: true };
/** What follows when a package was not installed, or a server ignored a directive. */
const AFTER_LIMIT = /: (?:command )?not found$|probe failed with statuscode/;

export function causeInErrors(pod: Pod, symptom: Symptom, source: WhySource, ask: Ask): Reading | undefined {
  const { container: name, lines = [] } = symptom;
  const container = containerNamed(pod, name);
  if (container === undefined) return undefined;
  const failure = { pod, container, source, ask };
  const limits = source.containers(pod).find((each) => each.name === name)?.limits ?? [];
  for (const line of lines.toReversed()) {
    if (limits.some((limit) => line.includes(limit)))
      return { ...LIMITED, endsAtLimit: symptom.kind === 'crash' && line === errorLine(lines) };
    if (limits.length > 0 && AFTER_LIMIT.test(line)) return unprintedLimit(limits, failure);
    // A probe's message is about the container itself, also if it has the words of another error.
    const readers = /^\w+ probe /.test(line) ? PROBE_READERS : READERS;
    for (const [read, cause] of readers) {
      const reading = read(line.slice(0, MAX_CHARACTERS), failure);
      if (reading === undefined) continue;
      const isAboutFile = cause === 'write-denied' || cause === 'file-missing' || cause === 'volume-full';
      return {
        cause,
        line,
        ...(isAboutFile && { field: mountFieldOf(pathsIn(line), container) }),
        ...withoutSecretEvidence(reading, line, pod, source),
      };
    }
  }
  return (
    refusalOf(pod, source) ??
    lostRequest(failure) ??
    unknownProgram(symptom, failure) ??
    (symptom.kind === 'memory' ? undefined : unprintedLimit(limits, failure))
  );
}

/** The placeholder of a project's image has the user of its Dockerfile, but not the folders that this user owns. */
function unknownOwner(line: string, failure: Failure): Reading | undefined {
  const { container, source } = failure;
  const image = definitionOf(container, source.application().around);
  if (image?.project?.runs !== 'placeholder' || !/permission denied/i.test(line)) return undefined;
  if (pathsIn(line).some((path) => mountedAt(path, failure) !== undefined)) return undefined;
  return { ...programCauses.unknownOwner({ image: container.image }), isAssumed: true };
}

function unprintedLimit([limit]: readonly string[], { pod, source }: Failure): Reading | undefined {
  if (limit === undefined) return undefined;
  return {
    ...programCauses.limitHit({ line: withoutSecretValues(limit, pod, source) }),
    cause: 'not-simulated',
    isAssumed: true,
  };
}

/** The real image may pass a probe that its placeholder fails, and may have a file that a script misses. */
function unknownProgram({ kind, lines = [] }: Symptom, { pod, container, source }: Failure): Reading | undefined {
  if (definitionOf(container, source.application().around)?.isUnlisted !== true) return undefined;
  const isPlaceholder = source.containers(pod).some((each) => each.name === container.name && each.isPlaceholder);
  if (kind === 'probe' ? !isPlaceholder : !/no such file|can't open/i.test(lines.at(-1) ?? '')) return undefined;
  return { ...programCauses.unknownImage({ image: container.image }), isAssumed: true };
}

/**
 * Programs often print a usage text, a stack trace or the rest of a response after their error. Redis quotes a wrong
 * setting after `>>>`.
 */
const ERROR =
  /error|fatal|emerg|panic|denied|forbidden|cannot|can't|unable|fail|not found|no such|unknown|refused|invalid|kubelab |^>>> '/i;

export function errorLine(lines: readonly string[]): string {
  const errors = lines.filter((line) => ERROR.test(line) && !/(?:aborting|"(?:status|reason)": "\w+",?)$/i.test(line));
  return errors.at(-1) ?? lines.at(-1) ?? '';
}

/**
 * A placeholder writes no files. A container that misses a file in a volume shared with one may work with the real
 * image.
 */
function unwrittenFile(line: string, failure: Failure): Reading | undefined {
  const { pod, container, source } = failure;
  const volumes = new Set(volumesWithMissingFile(line, failure));
  for (const other of [...(pod.spec.initContainers ?? []), ...pod.spec.containers]) {
    if (other.name === container.name || other.command !== undefined) continue;
    const mount = other.volumeMounts?.find(({ name, readOnly }) => volumes.has(name) && readOnly !== true);
    if (mount === undefined || definitionOf(other, source.application().around)?.isUnlisted !== true) continue;
    return { ...programCauses.unknownWriter({ image: other.image, mountName: mount.name }), isAssumed: true };
  }
  return undefined;
}

/** The names of the volumes that may lack the file. A web server's status does not name the folder. */
function volumesWithMissingFile(line: string, failure: Failure): readonly string[] {
  const paths = /no such file|can't open/i.test(line) ? pathsIn(line) : [];
  const named = paths.flatMap((path) => mountedAt(path, failure)?.mount ?? []);
  const mounts = /statuscode: 40[34]/.test(line) ? (failure.container.volumeMounts ?? []) : named;
  const writable = (failure.pod.spec.volumes ?? []).filter(
    ({ emptyDir, persistentVolumeClaim }) => emptyDir ?? persistentVolumeClaim,
  );
  return mounts.flatMap(({ name }) => (writable.some((volume) => volume.name === name) ? [name] : []));
}
