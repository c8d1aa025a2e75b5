// Puts the readings of all seeds together as what the view shows.
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import type { Lanes } from '../../../pictures/inside/lane-types.ts';
import { topOfCurve } from '../../../pictures/inside/lanes/paint-lane.ts';
import type { RunComparison, ShownRun } from '../../../pictures/inside/what-if/what-if-types.ts';
import { type Evidence, resultOf } from '../../runner/result/result.ts';
import type { RunPair } from '../scenario.ts';
import { differencesOf, type RunDifference } from './differences.ts';
import { type MeasureId, measuresOf } from './measures.ts';
import { judgedNotes } from './notes.ts';
import { isUnclear, type RunProblem } from './problems.ts';
import type { ReadingPair, RunReading } from './readings.ts';
import { type ResultFacts, resultWords } from './result-words.ts';
import { blameFor, rolloutLossOf } from './rollout-losses.ts';
import { clauseOf } from './shared-words.ts';

type Readings = readonly [ReadingPair, ...ReadingPair[]];

/** A probe changes what "ready" means, so these cannot be compared. */
const OF_READINESS: readonly MeasureId[] = ['downtime', 'fewestReady'];
/** Only the edited copy replaces pods, so it would lose in these whatever the edit is. */
const OF_ANY_ROLLOUT: readonly MeasureId[] = ['kills', 'fewestReady', 'duration', 'start', 'mostPods', 'stop'];
const ENDS: readonly MeasureId[] = ['restarts', 'memoryKills'];

export function comparisonOf(
  pair: RunPair,
  all: Readings,
  { check, testedUs }: Pick<ResultFacts, 'check'> & { testedUs: number },
): RunComparison {
  const { tried, edit } = pair;
  const readings = edit === undefined ? all : withWorstFirst(all);
  const [[before, after]] = readings;
  const [[, watched]] = all;
  const work = workOf(pair, after);
  const differences = differencesIn(pair, readings, work);
  const notes = [...pair.notes, ...judgedNotes(watched.assumed, pair.notes)];
  const isAssumed = notes.some(({ isAssumption }) => isAssumption);
  const wantsNoPods = tried.fields.some(({ path, after: value }) => path.join() === 'spec,replicas' && value === '0');
  const stopsAllPods =
    tried.facts.edit !== 'none' && (wantsNoPods || (edit === undefined && before.hasRun && !after.hasRun));
  const questions = edit === undefined || watched.problems.length > 0 ? [] : edit.questions();
  const words = resultWords({
    ...{ ...tried.facts, check, differences, isAssumed, stopsAllPods, questions },
    rolloutLoss: rolloutLossOf(differences, pair.subject),
    hasRollout: before.hasRollout || after.hasRollout,
    hasDeletion: before.figures.stop !== undefined,
    outlastsTraffic: after.outlastsTraffic,
    failedWhere: after.failedWhere,
    problems: watched.problems,
    firstRestartsUs: [before.firstRestartUs, after.firstRestartUs],
  });
  // A restart that is still to come is no gain.
  const isPostponed = ({ measure, finding }: RunDifference): boolean =>
    finding === 'gain' &&
    ENDS.includes(measure.id) &&
    watched.problems.some(({ state, signs = [] }) => state === 'failing' && signs.length > 0);
  const failures = differences.filter((each) => each.measure.isFailure && !isPostponed(each));
  const clausesOf = (wanted: RunDifference['finding']): readonly string[] =>
    failures.filter(({ finding }) => finding === wanted).map((each) => upperFirst(clauseOf(each)));
  const worse = [...(stopsAllPods ? ['No pod runs'] : []), ...clausesOf('loss')];
  const ending = endingOf(readings, watched, isAssumed);
  // A replay changes a field on which a program's behaviour depends, so any assumption leaves it open.
  const restsOnAssumption = edit === undefined ? isAssumed : questions.length > 0;
  const isOpen = restsOnAssumption || ending === 'unknown' || check === 'impossible';
  const isRunning = check === 'running' || check === 'confirming';
  const [first, ...more] = tried.fields;
  const shown = (reading: RunReading, value = ''): ShownRun => ({
    value,
    summary: summaryOf(reading, work),
    lanes: forComparison(reading.lanes, [before.lanes, after.lanes]),
  });
  const briefs = [
    ...(more.length > 0 ? [`changed: ${tried.fields.map(({ name }) => name).join(', ')}`] : []),
    ...notes.flatMap(({ brief }) => brief ?? []),
  ];
  return {
    ...words,
    ...{ ending, worse, questions, fields: tried.fields, changes: tried.changes },
    kind: edit === undefined ? 'replay' : 'edit',
    result: isRunning ? 'not-judged' : resultOf(evidenceOf({ problems: watched.problems, worse, isOpen })).outcome,
    better: stopsAllPods ? [] : clausesOf('gain'),
    problems: watched.problems.map(({ object, cause, text, advice }) => ({ object, cause, text, advice })),
    testedSeconds: Math.round(testedUs / 1e6),
    field: first?.name ?? '',
    runs: [shown(before, first?.before), shown(after, first?.after)],
    notes: notes.map(({ text }) => text),
    caption: [testedText(pair, before, testedUs, isAssumed), ...new Set(briefs)].join(' · '),
  };
}

/**
 * Nothing disturbs a healthy copy without the edit. So a request that fails with any seed is the edit's doing, and is
 * shown.
 */
function withWorstFirst(all: Readings): Readings {
  const isCalm = all.every(([{ figures }]) => figures.health === 0 && !figures.failed);
  const [worst = all[0], ...others] = all.toSorted(([, a], [, b]) => (b.figures.failed ?? 0) - (a.figures.failed ?? 0));
  return isCalm && worst[1].figures.health === all[0][1].figures.health ? [worst, ...others] : all;
}

function workOf({ subject }: RunPair, { hasRollout }: RunReading): string {
  if (subject?.object.kind === 'Job') return 'Job';
  return hasRollout ? 'rollout' : 'wait for pods';
}

function differencesIn(
  { tried, edit, subject, judged }: RunPair,
  readings: Readings,
  work: string,
): readonly RunDifference[] {
  const redefinesReady =
    edit === undefined && (tried.facts.kind === 'readinessProbe' || tried.facts.kind === 'startupProbe');
  const skipped = [...(redefinesReady ? OF_READINESS : []), ...(edit === undefined ? [] : OF_ANY_ROLLOUT)];
  const kind = edit === undefined || judged.length === 1 ? subject?.object.kind : undefined;
  const measures = measuresOf(kind ?? 'copy', work).filter(({ id }) => !skipped.includes(id));
  const differences = differencesOf(
    measures,
    readings.map(([first, second]) => [first.figures, second.figures] as const),
  );
  if (edit === undefined) return differences;
  const wasBroken = readings[0][0].figures.health === 1;
  const isRepaired = wasBroken && readings[0][1].figures.health === 0;
  return differences.flatMap((each): readonly RunDifference[] => {
    // A container in its back-off needs one more restart to recover.
    if (isRepaired && each.measure.id === 'restarts' && each.finding !== 'gain') return [];
    // The edit loses its requests once, but the unchanged copy would go on losing them.
    const isRecurring = isRepaired && each.measure.isFailure === true && each.before.some((value) => value > 0);
    if (isRecurring && each.finding === 'loss') return [{ ...each, finding: 'chance' }];
    const blame = each.finding === 'gain' || each.finding === 'same' ? undefined : blameFor(each, readings);
    if (blame === 'rollout') return [{ ...each, finding: 'same', isOfRollout: true }];
    const isNew = !wasBroken && each.measure.isFailure === true && each.before.every((value) => value === 0);
    return [isNew && each.finding === 'chance' && (each.after[0] ?? 0) > 0 ? { ...each, finding: 'loss' } : each];
  });
}

function endingOf(readings: Readings, { problems }: RunReading, isAssumed: boolean): RunComparison['ending'] {
  if (problems.some(({ state }) => state === 'failing')) return 'failing';
  if (problems.length > 0 || readings.some(([, { figures }]) => figures.health === 1)) return 'unknown';
  return isAssumed ? 'assumed' : 'healthy';
}

/**
 * `worse` lists what fails more often. While the simulation may be at fault for a problem, it may also be for those
 * losses.
 */
function evidenceOf({
  problems,
  worse,
  isOpen,
}: {
  problems: readonly RunProblem[];
  worse: readonly string[];
  isOpen: boolean;
}): Evidence {
  const failing = problems.filter((each) => each.state === 'failing' && !isUnclear(each));
  const hasDoubt = problems.some(isUnclear);
  return {
    failures: hasDoubt ? failing : [...failing, ...worse],
    ledger: isOpen || hasDoubt ? [{ type: 'unclear-failure', objects: [] }] : [],
  };
}

/** What is only assumed has not been tested. */
function testedText({ edit }: RunPair, { figures, lanes }: RunReading, testedUs: number, isAssumed: boolean): string {
  const time = timeText(testedUs);
  // The timeline leaves out a watch that has found nothing.
  const shown = timeText(lanes.toUs - lanes.fromUs);
  const isCut = lanes.toUs - lanes.fromUs < testedUs && shown !== time;
  const start = `${isAssumed ? 'simulated' : 'tested'} for ${time}${isCut ? ` (${shown} shown)` : ''}`;
  const hasTraffic = figures.failed !== undefined;
  if (edit !== undefined) return hasTraffic ? `${start}, with the same requests` : `${start}, without steady requests`;
  return `${start}, with the same commands${hasTraffic ? ' and traffic' : ''}`;
}

function timeText(durationUs: number): string {
  if (durationUs < 120e6) return counted(Math.round(durationUs / 1e6), 'second');
  return counted(Math.floor(durationUs / 60e6), 'minute');
}

function summaryOf({ figures: { health, duration, stop, outdated }, problems }: RunReading, work: string): string {
  if (health === 1 && problems[0]?.isUnproven === true) return 'open question';
  if (health === 1) return problems[0]?.state === 'failing' ? 'ends broken' : 'not finished';
  if (outdated) return `${outdated} not updated`;
  if (duration) return `${work} ${periodText(duration)}`;
  return stop ? `gone after ${periodText(stop)}` : '';
}

/** Only the user's commands are at the same times in both runs. The requests of a copy have no path to open. */
function forComparison(lanes: Lanes, both: readonly Lanes[]): Lanes {
  const all = both.flatMap((each) => each.lanes);
  const mostPods = Math.max(...all.map(({ chart }) => chart?.top ?? 0));
  const mostBytes = Math.max(...all.map(({ curve }) => (curve === undefined ? 0 : topOfCurve(curve))));
  return {
    ...lanes,
    moments: lanes.moments.filter(({ tone, atUs }) => tone === 'store' && atUs >= lanes.fromUs && atUs <= lanes.toUs),
    lanes: lanes.lanes.map((lane) => ({
      ...lane,
      failuresAt: undefined,
      need: lane.id === 'requests' && lane.marks ? 'needed' : lane.need,
      chart: lane.chart && { ...lane.chart, top: mostPods },
      curve: lane.curve && { ...lane.curve, top: mostBytes },
    })),
  };
}
