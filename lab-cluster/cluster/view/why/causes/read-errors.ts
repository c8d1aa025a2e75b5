// Finds the cause of a container's failure from what it printed, and from the requests that it sent.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { DESCRIBE_IMAGE } from '../../../../clients/application/assumptions/known-image.ts';
import { refusalOf } from '../forbidden.ts';
import type { Ask, Symptom, WhySource } from '../question.ts';
import { missingProgram, unexecutable, unknownOption, unsimulatedFeature } from './command-errors.ts';
import type { Cause, Failure, Reader } from './failure.ts';
import { deniedWrite, faultyFile, missingFile, readOnlyWrite } from './file-errors.ts';
import { noConnection, takenPort, unknownHost } from './network-errors.ts';
import { failedProbe } from './probe-errors.ts';
import { unwrittenFile } from './unwritten-file.ts';

/** The exact ones first: many messages also name a file and a line. */
const READERS: readonly Reader[] = [
  unsimulatedFeature,
  unwrittenFile,
  unexecutable,
  missingProgram,
  failedProbe,
  takenPort,
  unknownHost,
  readOnlyWrite,
  deniedWrite,
  missingFile,
  unknownOption,
  noConnection,
  faultyFile,
];

/** Longer lines are data, and the patterns would take long. */
const MAX_CHARACTERS = 1_000;

export function causeInErrors(pod: Pod, symptom: Symptom, source: WhySource, ask: Ask): Cause | undefined {
  const { container: name, lines = [] } = symptom;
  const container = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((each) => each.name === name);
  if (container === undefined) return undefined;
  const failure = { pod, container, source, ask };
  for (const line of lines.toReversed()) {
    // A probe's message is about the container itself, also if it has the words of another error.
    const readers = /^\w+ probe /.test(line) ? [unsimulatedFeature, unwrittenFile, missingProgram, failedProbe] : READERS;
    for (const read of readers) {
      const cause = read(line.slice(0, MAX_CHARACTERS), failure);
      if (cause !== undefined) return cause;
    }
  }
  return refusalOf(pod, source) ?? lostRequest(failure) ?? unknownProgram(symptom, failure);
}

/** The real image may pass a probe that its placeholder fails, and may have a file that a script misses. */
function unknownProgram({ kind, lines = [] }: Symptom, { pod, container, source }: Failure): Cause | undefined {
  const found = source.application().around.images.find(container.image ?? '');
  if (found === undefined || 'missing' in found || found.definition.isUnlisted !== true) return undefined;
  const isPlaceholder = source.containers(pod).some((each) => each.name === container.name && each.isPlaceholder);
  if (kind === 'probe' ? !isPlaceholder : !/no such file|can't open/i.test(lines.at(-1) ?? '')) return undefined;
  return {
    because: `kubelab does not know the image ${container.image}, so this may work with the real one`,
    next: DESCRIBE_IMAGE,
    isAssumed: true,
  };
}

function lostRequest({ pod, source }: Failure): Cause | undefined {
  const lost = source.lostRequestOf(pod);
  if (lost?.isUnexplained !== true) return undefined;
  return { because: `its last request got no answer: ${lost.verdict}`, next: 'Trace a packet hop by hop with "kubelab packet"' };
}
