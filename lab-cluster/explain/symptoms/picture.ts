// What the lab tells during a drill: the states that `kubectl get` prints, without the faults and the messages that
// name their causes.
import type { Flow } from '../../pictures/flow-types.ts';
import type { ClusterPicture, Explanation, LoopRow, PodRow } from '../view-model/picture-types.ts';

const plainRows = new WeakMap<PodRow | LoopRow, PodRow | LoopRow>();

export function withoutCauses(picture: ClusterPicture): ClusterPicture {
  const pods = picture.pods.map(withoutReason);
  return { ...picture, faults: [], due: [], pods, loops: picture.loops.map(loopSymptoms) };
}

/** The object's state and its fields stay. */
export function explanationWithoutCauses(explanation: Explanation): Explanation {
  const { why: _why, summary: _summary, remedy: _remedy, reading: _reading, assumed: _assumed, ...rest } = explanation;
  return { ...rest, reasons: [] };
}

/** The steps stay, so that the diagram can draw their arrows. */
export function flowWithoutCauses(flow: Flow): Flow {
  const { headline: _headline, changes: _changes, workload: _workload, ...rest } = flow;
  return { ...rest, steps: flow.steps.map(({ subject: _subject, ...step }) => step) };
}

/** Counts, such as `2 Pending`, and the result of a Job stay. */
export function loopSymptoms(loop: LoopRow): LoopRow {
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
