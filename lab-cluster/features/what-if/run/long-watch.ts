// Lets the changed run go on without further commands, until it fails or nothing is left to happen.
import type { Wait } from '../../runner/waiting.ts';
import { againstUnchanged, assumedIn, examine, healthOf } from '../result/problems.ts';
import { type ReadingPair, readPair, type RunReading } from '../result/readings.ts';
import { type WarningSign, warningSigns } from '../result/warning-signs.ts';
import type { RunPair } from '../scenario.ts';
import { type CopyRun, passing, type Steps } from './copy-run.ts';

/**
 * A script may fail only in a late round of its loop. One edit can afford a longer wait for that than a whole project.
 */
export const LOOP_SECONDS = 1_800;
/** A leak shows only after some time. */
const MIN_SECONDS = 60;
const STEP_SECONDS = 10;
/** After a late failure, the picture goes on for this share of its length. */
const TAIL = 0.2;

/**
 * Returns the readings to show. They cover the whole watch if it has found something, and are otherwise the early ones.
 */
export function* finishWatch(pair: RunPair, early: ReadingPair): Steps<ReadingPair> {
  const [{ run: before }, { run: after }] = pair.runs;
  const sinceUs = after.cluster.nowUs;
  if (pair.edit !== undefined && early[1].figures.health === 0) yield* pair.edit.restartStalePods();
  const signsOf = (run: CopyRun): readonly WarningSign[] => warningSigns(run, pair.judged, sinceUs);
  const isLooming = has(signsOf(before), 'memory-grows') || (pair.edit?.troubled.length ?? 0) > 0;
  for (const seconds of watch(after, pair.judged, () => signsOf(after))) {
    const signs = signsOf(after);
    if (isDecided(after, pair.judged, signs)) break;
    // Requests are dear, so they go on only while they may be what makes a program grow.
    if (!has(signs, 'memory-grows')) for (const run of [before, after]) run.stopTraffic();
    yield* after.runTo(after.cluster.nowUs + seconds * 1e6);
    if (after.hasTraffic) yield* before.runTo(after.cluster.nowUs);
  }
  const hasEnded = has(signsOf(after), 'ended');
  if (hasEnded) yield* after.runTo(after.cluster.nowUs + Math.round((after.cluster.nowUs - pair.window.fromUs) * TAIL));
  const window = { fromUs: pair.window.fromUs, toUs: after.cluster.nowUs };
  const signsAfter = signsOf(after);
  const problems = againstUnchanged(examine(after, pair.judged, signsAfter), early[0].problems);
  const isLate = signsAfter.length > 0 || healthOf(problems) !== early[1].figures.health;
  const mayFailLate = isLooming && early[0].figures.health === 0;
  if (isLate || mayFailLate) {
    yield* passing(before.runCronJobs(pair.judged), before);
    yield* before.runTo(window.toUs);
  }
  const signsBefore = isLate || mayFailLate ? signsOf(before) : [];
  const whole = isLate || signsBefore.length > 0 ? yield* readPair(pair, window, [signsBefore, signsAfter]) : undefined;
  if (whole !== undefined && healthOf(whole[1].problems) === 1)
    return [withoutRequests(whole[0]), withoutRequests(whole[1])];
  const [first, second]: ReadingPair = whole ?? [
    early[0],
    { ...early[1], problems, assumed: assumedIn(after, pair.judged, problems) },
  ];
  const doubts = healthOf(second.problems) === 0 ? (pair.edit?.doubts(first.problems) ?? []) : [];
  const further = doubts.filter(({ object }) => !second.problems.some((each) => each.object === object));
  return [first, { ...second, problems: [...second.problems, ...further] }];
}

/** A container in its back-off has yet to show what it does with the change. */
function* watch(run: CopyRun, keys: readonly string[], signs: () => readonly WarningSign[]): Wait {
  for (
    let passed = 0;
    passed < MIN_SECONDS || (passed < LOOP_SECONDS && has(signs(), 'back-off'));
    passed += STEP_SECONDS
  ) {
    yield STEP_SECONDS;
  }
  yield* run.untilNothingIsLeft(keys, { loopSeconds: LOOP_SECONDS });
}

/** A container has ended, or something is broken for another reason. A CronJob may be broken only by its last Job. */
function isDecided({ cluster }: CopyRun, keys: readonly string[], signs: readonly WarningSign[]): boolean {
  if (signs.length > 0) return has(signs, 'ended');
  return keys.some((key) => !key.startsWith('cronjobs/') && cluster.why(key)?.verdict === 'broken');
}

/** The requests stopped before the late failure, so they say nothing about it. */
function withoutRequests(reading: RunReading): RunReading {
  const { lanes, figures } = reading;
  return {
    ...reading,
    lanes: { ...lanes, lanes: lanes.lanes.filter(({ id }) => id !== 'requests') },
    figures: { ...figures, failed: undefined, downtime: undefined },
  };
}

function has(signs: readonly WarningSign[], wanted: WarningSign['type']): boolean {
  return signs.some(({ type }) => type === wanted);
}
