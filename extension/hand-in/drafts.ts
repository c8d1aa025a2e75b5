// Puts a hand-in together from the work of a lesson, a drill or a graded sitting, with the marks that the learner has seen. Pure.
import { type HandIn, seenText } from '../../lab-cluster/features/hand-in/hand-in-file.ts';
import { countedAttempt } from '../../lab-cluster/features/hand-in/lesson-marks.ts';
import { readWork } from '../../lab-cluster/features/hand-in/read-work.ts';
import { earnedPoints, type Lesson, pointsOf, scoreOf, type Sitting } from '../../lab-cluster/index.ts';
import type { HandInSummary } from '../../webview/home/teach/protocol.ts';
import { counted } from '../../webview/lesson/protocol.ts';
import type { KeptWork } from './work-store.ts';

export interface Draft {
  readonly summary: HandInSummary;
  readonly content: Omit<HandIn, 'release' | 'name' | 'savedMs'>;
}

/** `works`: the latest attempt is the last. */
export function lessonDraft(step: string, lesson: Lesson, works: readonly KeptWork[], files: HandIn['files']): Draft {
  const attempts = works.map(({ marks }) => marks);
  const tasks = lesson.tasks.map((task, index) => {
    const work = works[countedAttempt(attempts, index)];
    return { ...task, work, states: work?.marks[index]?.goals ?? [] };
  });
  const used = works.filter((work) => work === works.at(-1) || tasks.some((task) => task.work === work));
  const hints = sum(used.map((work) => work.hints));
  const required = tasks.filter(({ isOptional }) => isOptional !== true);
  const goals = required.flatMap((task) => task.goals.map(({ title }, index) => ({ title, state: stateOf(task.states[index]) })));
  const points = Math.max(0, sum(required.flatMap((task) => earnedPoints(task.goals, task.states))) - hints);
  const maxPoints = sum(required.flatMap((task) => task.goals.map((goal) => goal.points)));
  const reached = `${goals.filter(({ state }) => state === 'reached').length} of ${counted(goals.length, 'goal')}.`;
  const cut = works.at(-1)?.cut;
  const warning = cut && `Your later work is not in the file, because ${cut}. Reset the ${lesson.kind} to hand in more.`;
  const score = lesson.kind === 'drill' ? `${points} of ${counted(maxPoints, 'point')}.` : reached;
  const parts = used.map(({ text }) => ({ work: readWork(text) }));
  return {
    summary: { title: lesson.title, goals, score, warning },
    content: { step, seed: 1, hints, seen: tasks.map(({ states }) => seenText(states)), files, parts },
  };
}

/** `works`: the work texts, by the index of the task. */
export function sittingDraft({ exam, seed, tasks }: Sitting, works: Readonly<Record<string, string>>): Draft {
  const lost = tasks.flatMap(({ isSeen }, index) => (isSeen && works[index] === undefined ? [index + 1] : []));
  const [first] = tasks;
  if (first === undefined || lost.length === tasks.filter(({ isSeen }) => isSeen).length)
    throw new Error('This computer has no record of your work in this attempt. Do it again to hand it in.');
  const parts = tasks.map(({ name: task }, index) => ({ task, ...(works[index] !== undefined && { work: readWork(works[index]) }) }));
  const seen = tasks.map(({ results = [] }) => seenText(results));
  const content = { step: exam === undefined ? `task/${first.name}` : `exam/${exam}`, seed, hints: 0, seen, files: {}, parts };
  if (exam === undefined) {
    const { points, maxPoints } = pointsOf(first);
    const goals = first.goals.map(({ title }, index) => ({ title, state: stateOf(first.results?.[index]) }));
    return { content, summary: { title: first.title, goals, score: `${points} of ${counted(maxPoints, 'point')}, at your last check.` } };
  }
  const goals = tasks.map(({ title, isSeen, results }) => {
    return { title, state: stateOf(isSeen ? { isMet: results?.every(({ isMet }) => isMet) === true } : undefined) };
  });
  const warning = lost.length === 0 ? undefined : `Your work on task ${lost.join(' and task ')} was not recorded, and will earn no points.`;
  return { content, summary: { title: `${exam} mock exam`, goals, score: `${scoreOf(exam, tasks).percent} %.`, warning } };
}

function stateOf(goal: { readonly isMet: boolean } | undefined): HandInSummary['goals'][number]['state'] {
  return goal === undefined ? 'not tried' : goal.isMet ? 'reached' : 'missed';
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
