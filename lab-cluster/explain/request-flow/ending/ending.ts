// Ends a flow with the judge's verdict. A result may not come although no step failed: a probe never passes, or a
// Service selects no pod.
import type { Micros } from '../../../base/sim/sim.ts';
import type { StepDraft } from '../step-rule.ts';
import { isWork, type SpanTree } from '../span-tree.ts';
import { plainEnding } from './plain-ending.ts';
import { closedUs, subjectsOf } from './subjects.ts';
import { type Judged, verdictOn } from './verdict.ts';
import type { Change } from '../changes/change.ts';
import { findChanges } from '../changes/find-changes.ts';
import { namedObjects, topOwner } from '../owners.ts';
import { isOldNews, isUnrepaired, staysDown } from './news.ts';
import { brief, say } from '../wording.ts';
import { unknownKindText } from '../unknown-kind.ts';

/** The state is judged between these times after the last step. Before the first one, the flow is still running. */
const EARLIEST_US = 1_200_000;
const LATEST_US = 60_000_000;
/** The next step may still end a problem. */
const PROBLEM_US = 3_000_000;
/** A state that passes by itself is worth a step after this long. */
const SLOW_US = 10_000_000;
const MAX_ERROR_LENGTH = 220;

interface Options {
  readonly hasEnded: boolean;
  /** What the client has reported by itself. */
  readonly error: string | undefined;
}

interface Outcome {
  readonly step: StepDraft;
  readonly changes: readonly Change[];
}

/**
 * Undefined while the flow is running. `hasEnded`: the caller will not ask again, so it gets the verdict of this
 * instant.
 */
export function endingOf(
  tree: SpanTree,
  steps: readonly StepDraft[],
  { hasEnded, error }: Options,
): Outcome | undefined {
  const last = steps.at(-1);
  if (last === undefined) return undefined;
  const lastUs = Math.max(...steps.map(({ atUs }) => atUs));
  const base = {
    span: last.span,
    spans: [],
    atUs: lastUs,
    actors: [{ part: 'you' }],
    name: 'Result',
    messages: [],
    objects: [],
    isVerdict: true,
  } as const;
  const isAnswered = isOnlyAnswered(tree);
  const subjects = isAnswered ? [] : subjectsOf(tree, steps);
  const closed = closedUs(tree, subjects, lastUs);
  const untilUs = closed ?? Math.max(lastUs, tree.source.nowUs);
  const quietUs = hasEnded || isAnswered || closed !== undefined ? Infinity : untilUs - lastUs;
  const isBusy = tree.spans.some((span) => span.endUs < 0 && isWork(span));
  if (quietUs < (isBusy ? SLOW_US : EARLIEST_US)) return undefined;
  const [worst, ...others] = settled(tree, subjects, lastUs, untilUs);
  // A healthy node says nothing about what failed on it.
  const isBeside =
    last.isFailed && worst?.stored.kind === 'Node' && tree.userWrites().length === 0 && !worst.why?.isProblem;
  if (worst?.why?.isProblem && quietUs < (isPassing(worst) ? SLOW_US : PROBLEM_US)) return undefined;
  const changes = findChanges(tree, steps, worst?.atUs ?? Math.min(untilUs, lastUs + LATEST_US));
  const ending =
    worst === undefined || isBeside
      ? plainEnding(tree, steps, isAnswered)
      : verdictOn(tree, steps, [worst, ...others], changes);
  const outcome = {
    step: { ...base, ...ending, note: ending.note ?? changes.find(({ note }) => note)?.note },
    changes,
  };
  return error === undefined || steps.some(({ isFailed }) => isFailed)
    ? outcome
    : withClientError(tree, outcome, error);
}

function withClientError({ source }: SpanTree, { step, changes }: Outcome, error: string): Outcome {
  const told = unknownKindText(error, source.catalog) ?? `“${brief(error, MAX_ERROR_LENGTH)}”`;
  const sentence = [`The command ended with an error: ${told}.`];
  const refusal: Change = { about: 'request', type: 'refused', weight: 'refusal', objects: [], sentence };
  return {
    step: { ...step, sentence: say`${step.sentence} ${sentence}`, isFailed: true },
    changes: [refusal, ...changes],
  };
}

/** The user's requests have got their answers, and have neither stored nor run anything. */
function isOnlyAnswered(tree: SpanTree): boolean {
  const requests = tree.spans.filter(({ kind }) => kind === 'request');
  const hasEffect = tree.spans.some((span) => isWork(span) || span.kind === 'runtime' || span.kind === 'life');
  return (
    !hasEffect && requests.length > 0 && requests.every((span) => span.endUs >= 0 && tree.writes(span).length === 0)
  );
}

/**
 * What worked before the user's next change stays so. A problem that has passed by itself, or has begun to last, is
 * judged again.
 */
function settled(tree: SpanTree, subjects: readonly string[], lastUs: Micros, untilUs: Micros): readonly Judged[] {
  const atUs = Math.min(untilUs, lastUs + LATEST_US);
  const next = tree.laterActions.find(({ startUs, written }) => startUs > lastUs && written.size > 0);
  const undisturbed = next !== undefined && next.startUs < atUs ? judged(tree, subjects, next.startUs - 1) : undefined;
  if (undisturbed !== undefined && !undisturbed[0]?.why?.isProblem) return undisturbed;
  const early = judged(tree, subjects, atUs);
  const late = early[0]?.why?.isProblem && untilUs > atUs ? judged(tree, subjects, untilUs) : early;
  return rankOf(late[0]) === rankOf(early[0]) ? early : late;
}

/**
 * Those that exist, the worst first. An older problem counts only if the user has named its object, and then after the
 * new ones.
 */
function judged(tree: SpanTree, subjects: readonly string[], atUs: Micros): readonly Judged[] {
  const { source } = tree;
  const named = new Set(namedObjects(tree));
  const written = new Set(tree.userWrites().map(({ object }) => object));
  // The flow of a component's own work is about whatever it worked on.
  const isUsers = tree.spans[0]?.kind === 'input';
  const all = subjects.flatMap((object): readonly Judged[] => {
    const stored = source.objectAt(object, atUs);
    if (stored === undefined) return [];
    const subject = { object, stored, atUs, why: source.why(object, atUs) };
    const isTarget = named.size <= 1 && (named.has(object) || object === targetOfAction(tree));
    const isOld = isUsers && (isOldNews(tree, subject) || (!isTarget && staysDown(tree, subject)));
    if (!isOld) return [subject];
    const isNamed = isTarget || named.has(object) || isUnrepaired(tree, subject, named);
    // Deleting many pods is not an attempt to repair one of their workloads.
    const isAside = named.size > 1 && named.has(object) && !written.has(object);
    return isNamed ? [{ ...subject, isOld: true, isAside }] : [];
  });
  return all.sort(
    (one, other) => rankOf(one) - rankOf(other) || Number(one.isOld ?? false) - Number(other.isOld ?? false),
  );
}

/** A session or a fault names an object without writing it. */
function targetOfAction({ source, spans, startUs }: SpanTree): string {
  const object = (spans[0]?.object ?? '').split('/', 3).join('/');
  return topOwner(source, object, source.objectAt(object, startUs), startUs);
}

function isPassing({ why }: Judged): boolean {
  return why?.verdict === 'waiting';
}

function rankOf(subject: Judged | undefined): number {
  if (subject === undefined) return Infinity;
  const { object, why } = subject;
  if (subject.isAside) return why?.verdict === 'broken' ? 7 : 8;
  // The user takes a node out on purpose, and wants to know what became of the workloads.
  if (object.startsWith('nodes/')) return 9;
  // A workload only repeats what its autoscaler waits for.
  if (object.startsWith('horizontalpodautoscalers/') && isPassing(subject)) return 0.5;
  return [why?.verdict === 'broken', isPassing(subject), why?.hasRisk, why?.verdict === 'assumed', true].indexOf(true);
}
