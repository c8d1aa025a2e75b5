// Puts a hand-in together from the work of a lesson, a drill or a graded sitting, with the marks that the learner has
// seen. Pure.
import { unitOf } from '../../lab-cluster/features/hand-in/class/class-table.ts';
import { type HandIn, seenText } from '../../lab-cluster/features/hand-in/hand-in-file.ts';
import { countedAttempt } from '../../lab-cluster/features/hand-in/lesson-marks.ts';
import { totalOf } from '../../lab-cluster/features/hand-in/marks/points.ts';
import { isHidden } from '../../lab-cluster/features/hand-in/privacy/read-files.ts';
import { hiddenFilesInImages, withoutCopied } from '../../lab-cluster/features/hand-in/privacy/sent-images.ts';
import { type SharedWork, sharedWork } from '../../lab-cluster/features/hand-in/privacy/shared-work.ts';
import { readWork } from '../../lab-cluster/features/hand-in/read-work.ts';
import { type Lesson, pointsOf, scoreOf, type Sitting } from '../../lab-cluster/index.ts';
import type { HandInSummary, HeldFiles } from '../../webview/home/teach/protocol.ts';
import { counted } from '../../webview/lesson/protocol.ts';
import { inHandInOrder, type KeptWork } from './kept-work.ts';

export interface Draft {
  readonly summary: HandInSummary;
  readonly content: Omit<HandIn, 'release' | 'name' | 'savedMs'>;
}

/** `kept`: the latest attempt is the last. Each has the goals of its own revision. */
export function lessonDraft(step: string, lesson: Lesson, kept: readonly KeptWork[], files: HandIn['files']): Draft {
  const works = inHandInOrder(step, kept);
  const attempts = works.map(({ marks }) => marks);
  const tasks = (works.at(-1)?.tasks ?? lesson.tasks).map((task, index) => {
    const work = works[countedAttempt(attempts, index)];
    return { ...(work?.tasks?.[index] ?? task), work, marks: work?.marks[index]?.goals ?? [] };
  });
  const used = works.filter((work) => work === works.at(-1) || tasks.some((task) => task.work === work));
  const hints = sum(used.map((work) => work.hints));
  const required = tasks.filter(({ isOptional }) => isOptional !== true);
  const goals = required.flatMap((task) =>
    task.goals.map(({ title }, index) => ({ title, state: stateOf(task.marks[index]) })),
  );
  const score = totalOf(tasks, lesson.kind === 'drill' ? hints : 0);
  const solutions = tasks.flatMap(({ work }, index) => (work?.solutions?.includes(index) === true ? [index] : []));
  const cut = works.at(-1)?.cut;
  const warning =
    cut && `Your later work is not in the file, because ${cut}. Reset the ${lesson.kind} to hand in more.`;
  const sentence = `${score.points} of ${counted(score.maxPoints, unitOf(step, tasks) === 'Goals' ? 'goal' : 'point')}.`;
  const shared = used.map(({ text }) => sharedWork(readWork(text), [lesson]));
  const parts = shared.map(({ work }) => ({ work }));
  return {
    summary: { title: lesson.title, goals, score: sentence, warning, files: heldFiles(files, shared) },
    content: { step, seed: 1, hints, seen: tasks.map(({ marks }) => seenText(marks)), score, solutions, files, parts },
  };
}

/** `works`: the work texts, by the index of the task. `solutions`: the tasks whose solutions the learner had opened. */
export function sittingDraft(
  { exam, seed, tasks }: Sitting,
  works: Readonly<Record<string, string>>,
  solutions: readonly number[],
): Draft {
  const lost = tasks.flatMap(({ isSeen }, index) => (isSeen && works[index] === undefined ? [index + 1] : []));
  const [first] = tasks;
  if (first === undefined || lost.length === tasks.filter(({ isSeen }) => isSeen).length)
    throw new Error('This computer has no record of your work in this attempt. Do it again to hand it in.');
  const parts = tasks.map(({ name: task }, index) => ({
    task,
    ...(works[index] !== undefined && { work: readWork(works[index]) }),
  }));
  const seen = tasks.map(({ results = [] }) => seenText(results));
  const score = exam === undefined ? pointsOf(first) : { points: scoreOf(exam, tasks).percent, maxPoints: 100 };
  const claims = { hints: 0, seen, score, solutions };
  const content = {
    step: exam === undefined ? `task/${first.name}` : `exam/${exam}`,
    seed,
    ...claims,
    files: {},
    parts,
  };
  if (exam === undefined) {
    const { points, maxPoints } = score;
    const goals = first.goals.map(({ title }, index) => ({ title, state: stateOf(first.results?.[index]) }));
    return {
      content,
      summary: { title: first.title, goals, score: `${points} of ${counted(maxPoints, 'point')}, at your last check.` },
    };
  }
  const goals = tasks.map(({ title, isSeen, results }) => {
    return { title, state: stateOf(isSeen ? { isMet: results?.every(({ isMet }) => isMet) === true } : undefined) };
  });
  const warning =
    lost.length === 0
      ? undefined
      : `Your work on task ${lost.join(' and task ')} was not recorded, so your teacher cannot verify it.`;
  return { content, summary: { title: `${exam} mock exam`, goals, score: `${score.points} %.`, warning } };
}

function heldFiles(folder: HandIn['files'], shared: readonly SharedWork[]): HeldFiles {
  const held = new Set([...Object.keys(folder), ...shared.flatMap(({ files }) => files)]);
  const inImages = [...new Set(shared.flatMap(({ work }) => hiddenFilesInImages(work)))].sort();
  const removed = shared.flatMap((each) => each.removed).filter((path) => !held.has(path));
  const paths = [...held].sort();
  return {
    paths,
    hidden: paths.filter(isHidden),
    inImages,
    leftOut: withoutCopied([...new Set(removed)], inImages).sort(),
  };
}

function stateOf(goal: { readonly isMet: boolean } | undefined): HandInSummary['goals'][number]['state'] {
  return goal === undefined ? 'not tried' : goal.isMet ? 'reached' : 'missed';
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
