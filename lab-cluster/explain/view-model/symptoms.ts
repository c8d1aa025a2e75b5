// What the Architecture picture shows during a drill: the states that `kubectl get` prints, without the messages that
// name their causes.
import type { ClusterPicture, LoopRow, PodRow } from './picture-types.ts';

const plainRows = new WeakMap<PodRow | LoopRow, PodRow | LoopRow>();

export function withoutCauses(picture: ClusterPicture): ClusterPicture {
  return { ...picture, due: [], pods: picture.pods.map(withoutReason), loops: picture.loops.map(loopSymptoms) };
}

/** Counts, such as `2 Pending`, and the result of a Job stay. */
function loopSymptoms(loop: LoopRow): LoopRow {
  const isResult = (loop.kind === 'Job' || loop.kind === 'CronJob') && loop.reason !== 'suspended';
  return isResult || /^\d/.test(loop.reason) ? loop : withoutReason(loop);
}

/** The same row gives the same result, because a delta compares rows by identity. */
function withoutReason<Row extends PodRow | LoopRow>(row: Row): Row {
  if (row.reason === '') return row;
  const plain = plainRows.get(row) ?? { ...row, reason: '' };
  plainRows.set(row, plain);
  return plain as Row;
}
