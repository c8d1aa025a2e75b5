// Joins the most important changes of an action, and the problem that it has left, into one line.
import type { Flow, FlowChange, Phrase } from '../../../pictures/flow-types.ts';
import type { StepDraft } from '../step-rule.ts';
import { say, wordCount } from '../wording.ts';
import type { Change } from './change.ts';

const MAX_WORDS = 30;
/** So short a headline takes the next change too, whatever its length. */
const FEW_WORDS = 10;
const MAX_CHANGES = 12;
const MAX_OBJECTS = 50;

/** `steps` end with the verdict. Its `change` is the problem that the judge has found. */
export function summaryOf(steps: readonly StepDraft[], found: readonly Change[]): Pick<Flow, 'headline' | 'changes'> {
  const ending = steps.at(-1);
  if (ending === undefined) return {};
  const problem = ending.change && { sentence: ending.sentence, objects: ending.objects.slice(0, 1), ...ending.change };
  const changes = problem ? withProblem(found, problem) : found;
  const shown = fitting(changes, problem);
  const isPlain = shown.every(({ about, weight }) => about === 'objects' && weight === 'remark');
  const parts = [
    ...shown.map((change, index) => sentenceAfter(shown[index - 1], change)),
    ...(isPlain ? decidingSentences(steps, shown) : []),
  ];
  const { caveat, isFailed } = ending;
  const published = (change: Change): FlowChange => {
    const { weight: _weight, note: _note, ...fields } = change;
    return {
      ...fields,
      objects: fields.objects.slice(0, MAX_OBJECTS),
      ...(shown.includes(change) && { isInHeadline: true }),
    };
  };
  return {
    headline: {
      sentence: parts.reduce((line, part) => say`${line} ${part}`),
      ...(caveat && { caveat }),
      ...(isFailed && { isFailed }),
    },
    changes: changes.filter((change, index) => index < MAX_CHANGES || shown.includes(change)).map(published),
  };
}

/** The problem follows a change elsewhere that has led to it. It replaces one that says less about the same object. */
function withProblem(changes: readonly Change[], problem: Change): readonly Change[] {
  const own = changes.filter(({ objects }) => objects.length === 1 && objects[0] === problem.objects[0]);
  const isEmptied = own.some(({ about, after }) => about === 'reach' && after === 0) && changes[0]?.about === 'pods';
  const explainsIdleness = own.some(({ about, type }) => about === 'future' || type === 'unchanged');
  if (isEmptied || (problem.type === 'idle' && explainsIdleness)) return changes;
  const weaker = own.filter(
    ({ about, type, weight }) => type === 'created' || weight === 'remark' || (about === 'pods' && type === 'unready'),
  );
  const kept = changes.filter((change) => !weaker.includes(change));
  const [first] = kept;
  if (first === undefined) return [problem];
  // The rules of a route matter less than that they do not work.
  const isOwnRule =
    first.about === 'reach' && first.type === 'rule' && first.objects.every((object) => object === problem.objects[0]);
  if (isOwnRule && problem.type === 'stuck') return [problem, ...kept];
  const isAboutSamePods =
    first.about === 'pods' && first.weight === 'main' && first.objects.includes(problem.objects[0] ?? '');
  const isCause =
    first.weight !== 'detail' &&
    (!isAboutSamePods || problem.type === 'waiting') &&
    weaker.every(({ type }) => type !== 'created');
  const afterLosses =
    Math.max(
      0,
      kept.findLastIndex(({ weight }) => weight === 'loss'),
    ) + 1;
  return kept.toSpliced(
    first.weight === 'refusal' || first.type === 'adopted' || isCause ? afterLosses : 0,
    0,
    problem,
  );
}

function fitting(changes: readonly Change[], problem: Change | undefined): readonly Change[] {
  const chosen = new Set(
    changes.filter((change, index) => index === 0 || change === problem || change.weight === 'loss'),
  );
  let words = [...chosen].reduce((sum, { sentence }) => sum + wordCount(sentence), 0);
  for (const change of changes.filter((each) => !chosen.has(each))) {
    const isBare = words <= FEW_WORDS;
    words += wordCount(change.sentence);
    if (words > MAX_WORDS && !isBare) break;
    chosen.add(change);
  }
  return changes.filter((change) => chosen.has(change));
}

/** A second sentence about one Service begins with "It". */
function sentenceAfter(previous: Change | undefined, change: Change): Phrase {
  const isOfService = ({ objects, type }: Change): boolean =>
    objects.length === 1 && objects[0]?.startsWith('services/') === true && type !== 'rule';
  const isSame =
    previous !== undefined && [previous, change].every(isOfService) && previous.objects[0] === change.objects[0];
  const [subject, ...rest] = change.sentence;
  return isSame && typeof subject === 'object' ? say`It${rest}` : change.sentence;
}

/** Without an effect to compare, the point is what a component answered or decided. */
function decidingSentences(steps: readonly StepDraft[], shown: readonly Change[]): readonly Phrase[] {
  const own = steps.filter(({ isRoutine, isVerdict }) => !isRoutine && !isVerdict);
  const failed = own.findLast(({ isFailed }) => isFailed);
  if (failed !== undefined) return [failed.sentence];
  // Controllers react to a write, and the other steps only follow from that.
  const reactions = shown.length > 0 ? own.filter(({ actors: [{ part }] }) => part === 'controllers').slice(0, 2) : [];
  // The verdict says what a new object is, or that nothing has happened.
  const needsVerdict = shown.length === 0 ? own.length === 0 : shown[0]?.type === 'created';
  const told = reactions.length > 0 ? reactions : (needsVerdict ? steps : own).slice(-1);
  return told.map(({ sentence, summary = sentence }) => summary);
}
