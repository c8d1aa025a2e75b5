// Turns the judge's edit for a problem into the first proposal. The judge cannot know how much memory a program needs,
// so a copy measures it.
import { spellMilli } from '../../../api/shared/quantities/quantity.ts';
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ProblemEdit } from '../../../explain/judge/edits/edit-types.ts';
import { firstEdit } from '../../../explain/judge/edits/problem-edit.ts';
import { podRecords } from '../../../components/node/pod-records.ts';
import { storeKeyOf } from '../../runner/waiting.ts';
import { peakOf } from '../result/field-lanes.ts';
import type { Steps } from '../run/copy-run.ts';
import { podsOf } from '../run/workload-pods.ts';
import { applyRepair } from './applied-edit.ts';
import { concernedKeys } from './concerned.ts';
import { type Present, startCopy } from './copy.ts';

const MEASURED_US = 120_000_000;
const HEADROOM = 1.25;
const STEP_BYTES = 64 * 2 ** 20;
/** A repair with this many fields gets no further ones. */
const MAX_EDITS = 8;

export function editFor(cluster: Cluster, key: string, timeUs?: number): ProblemEdit | undefined {
  const [object, why] = [cluster.objectAt(key, timeUs), cluster.why(key, timeUs)];
  return object && why && firstEdit(object, why, cluster.whySource(timeUs));
}

/** If the object itself is well, the problem may be in a Service or route in front of it. */
export function repairTarget(cluster: Cluster, key: string): string {
  const isBroken = (each: string): boolean => cluster.why(each)?.verdict === 'broken';
  const isEntrance = (each: string): boolean => /^(?:services|ingresses|httproutes)\b/.test(each);
  return isBroken(key) ? key : (concernedKeys(cluster, [key]).filter(isEntrance).find(isBroken) ?? key);
}

/**
 * One mistake can hide another. `copy` has run with `edit`. Undefined unless it needs an edit of other fields of the
 * same object.
 */
export function withNextRepair({ object, edits }: ProblemEdit, copy: Cluster): ProblemEdit | undefined {
  const key = storeKeyOf(copy, object);
  const next = copy.why(key)?.verdict === 'broken' && edits.length < MAX_EDITS ? editFor(copy, key) : undefined;
  if (next === undefined || next.needsMemory !== undefined || storeKeyOf(copy, next.object) !== key) return undefined;
  const undoes = next.edits.some(({ path }) =>
    edits.some((earlier) => isBelow(path, earlier.path) || isBelow(earlier.path, path)),
  );
  return undoes ? undefined : { object, edits: [...edits, ...next.edits] };
}

/** The limit lies a quarter above the most that the program has used in two minutes without a limit. */
export function* withMeasuredMemory(edit: ProblemEdit, present: Present): Steps<ProblemEdit> {
  const { object, needsMemory } = edit;
  if (needsMemory === undefined) return edit;
  const run = yield* startCopy(present, 0);
  const { cluster } = run;
  run.stopTraffic();
  const applied = yield* applyRepair(run, edit);
  yield* run.runTo(cluster.nowUs + MEASURED_US);
  const pods = typeof applied === 'string' ? [] : applied.objects.flatMap(({ key }) => podsOf(cluster, key));
  const runs = pods.flatMap(({ metadata }) => podRecords(cluster.parts.kernel, metadata.uid));
  const peak = peakOf(
    runs.flatMap((each) =>
      each.kind === 'run' && each.name === needsMemory.container ? { samples: each.memory } : [],
    ),
  );
  const bytes = Math.ceil((Math.max(peak, needsMemory.leastBytes) * HEADROOM) / STEP_BYTES) * STEP_BYTES;
  return {
    object,
    edits: edit.edits.map(({ path }) => ({ op: 'set', path, value: spellMilli('memory', bytes * 1000) })),
  };
}
