// Finds earlier writes to go back to, and the texts that unfinished steps will have.
import type { Cluster } from '../../cluster/cluster-types.ts';
import { storedRow } from '../../explain/view-model/span-row.ts';
import { objectTitle } from '../../explain/view-model/titles.ts';
import { hasChanged, readField } from './breakpoint.ts';
import { type Frame, textsOf } from './frames.ts';
import { type Write, writesSince } from './write.ts';

/** A step of a controller ends a few requests after its first write. */
const LOOK_AHEAD_US = 5_000_000;

/**
 * The newest wanted write between two revisions, without these. It looks at the newest writes first, because the
 * history can be long.
 */
export function lastWrite(
  cluster: Cluster,
  after: number,
  before: number,
  isWanted: (write: Write) => boolean,
): Write | undefined {
  for (let end = before, count = 256; end > after + 1; end -= count, count *= 8) {
    const found = writesSince(cluster, Math.max(after, end - count - 1)).findLast(
      (write) => write.revision < end && isWanted(write),
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The revision that gave a field its present value. Without a field, the last write to the object. */
export function revisionOfValue(cluster: Cluster, object: string, field: string): number {
  const pattern = readField(field);
  const versions = cluster.parts.store.versionsOf(object);
  if (versions.length === 0) throw new Error(`the cluster has never had ${objectTitle(object)}`);
  const found = versions.findLast(({ value }, index) => hasChanged(versions[index - 1]?.value, value, pattern));
  if (found === undefined) throw new Error(`${objectTitle(object)} has never had a value in ${field}`);
  if (found === versions[0] && !found.isFirst)
    throw new Error('the value is older than the history that the cluster keeps');
  return found.revision;
}

/**
 * Runs `copy`, a replay of the paused cluster, until the steps of the frames have ended. Returns the frames with their
 * texts.
 */
export function finishFrames(copy: Cluster, frames: readonly Frame[]): readonly Frame[] {
  const { trace } = copy.parts.kernel;
  const limitUs = copy.nowUs + LOOK_AHEAD_US;
  for (const { step } of frames) while (trace.get(step)?.endUs === -1 && copy.nowUs < limitUs && copy.step());
  return frames.map((frame) =>
    frame.isEnded ? frame : { ...frame, ...textsOf(storedRow(trace, frame.step)), isEnded: false },
  );
}
