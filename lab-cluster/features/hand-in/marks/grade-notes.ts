// Words what a teacher should know about a grade. Pure.
import { RELEASE } from '../../../base/release.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import type { Score } from '../class/class-types.ts';
import type { HandIn } from '../hand-in-file.ts';
import { type Doubt, type Evidence, replayedMarks } from './evidence.ts';

interface Outcome {
  readonly tasks: readonly Evidence[];
  /** What the replay alone would give. */
  readonly replayed: Score;
  readonly isVerified: boolean;
  readonly earlier: readonly string[];
}

const MAX_LISTED = 50;

export function gradeNotes(handIn: HandIn, outcome: Outcome): readonly string[] {
  return [...replayNotes(handIn, outcome), ...revisionNotes(handIn, outcome), ...solutionNotes(handIn)];
}

function replayNotes(handIn: HandIn, { tasks, replayed, isVerified }: Outcome): readonly string[] {
  const differing = tasks.flatMap((task) =>
    replayedMarks(task).flatMap(({ isMet }, at) => (isMet === (task.seen[at] === '1') ? [] : [task])),
  );
  const refuted = differing.filter(({ doubt }) => doubt === undefined).length;
  const agrees = isVerified && differing.length === refuted;
  const all = [...new Set(tasks.flatMap(({ doubt }) => doubt ?? []))];
  // An update is worth a note only if nothing else explains another mark.
  const doubts = agrees || all.length > 1 ? all.filter((doubt) => doubt !== 'updated') : all;
  const result = agrees
    ? 'The marks are the same.'
    : `The replay alone gives ${replayed.points}/${replayed.maxPoints}.`;
  return [
    ...(doubts.length === 0 ? [] : [[...doubts.map((doubt) => causeOf(doubt, handIn)), result].join(' ')]),
    ...(refuted === 0 ? [] : [`The file says that the learner saw another mark for ${counted(refuted, 'goal')}.`]),
  ];
}

function causeOf(doubt: Doubt, { parts }: HandIn): string {
  const other = parts.flatMap(({ work }) => work?.release ?? []).find((release) => release !== RELEASE);
  const place = other === undefined ? '' : ` in Kubelab ${other}`;
  return {
    'missing revision': `The file answers other goals${place}. No revision in your copy fits it, so the replay used your present goals.`,
    shortened: 'The replay differed from the learner’s run, because long pauses were shortened.',
    differed: `The replay differed from the learner’s run${place}.`,
    updated:
      other === undefined
        ? 'The replay is exact, but the lesson or Kubelab has changed since the learner began.'
        : `The replay is exact, but the learner worked${place}, where the goals may have differed.`,
    unrecorded: 'The file lacks the work of a task.',
  }[doubt];
}

function revisionNotes({ step }: HandIn, { tasks, earlier }: Outcome): readonly string[] {
  const titles = tasks.flatMap(({ revision, title }) => (revision === undefined ? [] : `“${title}”`));
  const subject = step.startsWith('exam/') ? listed(titles) : `the ${step.split('/')[0]}`;
  return earlier.length === 0
    ? []
    : [`Graded by an earlier revision of ${subject} (${listed([...new Set(earlier)])}).`];
}

function solutionNotes({ step, solutions = [] }: HandIn): readonly string[] {
  if (solutions.length === 0) return [];
  if (/^(?:drill|task)\//.test(step)) return ['Opened the solution.'];
  const numbers = listed(
    solutions.map((task) => String(task + 1)),
    MAX_LISTED,
  );
  return [`Opened the ${solutions.length === 1 ? 'solution of task' : 'solutions of tasks'} ${numbers}.`];
}
