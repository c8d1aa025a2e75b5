// What the strip in the cluster view says about the running lesson. Pure.
import { counted, entryName, hidesTitle, resultText, type RunningPage } from '../../webview/lesson/protocol.ts';
import type { FileShape, LessonStrip } from '../../webview/protocol.ts';
import { stringAt, valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Puzzle } from '../activity/activity.ts';
import { fileShape } from './file-shape.ts';

interface WindowFacts {
  readonly isPageVisible: boolean;
  readonly typedText?: ((file: string) => string | undefined) | undefined;
}

/**
 * The strip names the task on the lesson page. While that page is hidden, it has the current task with its question.
 */
export function stripOf(page: RunningPage, { isPageVisible, typedText }: WindowFacts): LessonStrip {
  const { entry, lesson, state, drill, taskCount } = page;
  const index = taskInView(page, { isPageVisible });
  const task = state.current < taskCount ? lesson.tasks[index] : undefined;
  // The page after the last task still explains that task.
  const { picture, open, box, taught: ownTaught } = task ?? lesson.tasks[taskCount - 1] ?? {};
  const hasOpenQuestion = isQuestionOpen(page, index);
  const puzzle = puzzleOf(page, { isPageVisible });
  const hidesAnswer = puzzle === 'question';
  // A part that lights up for this task may be its answer.
  const taught =
    hasOpenQuestion && ownTaught !== undefined ? (lesson.tasks[index - 1]?.taught ?? ownTaught) : ownTaught;
  const view = {
    isPageVisible,
    ...(drill === undefined && isAboutSystemPods(lesson) && { showsSystemPods: true }),
    ...(picture !== undefined && { picture: picture === 'file' ? ('application' as const) : picture }),
    ...(picture === 'file' && open !== undefined && { file: shownFile(open, typedText?.(open), { hidesAnswer }) }),
    ...(hidesAnswer ? { hidesAnswer } : box && { box }),
    ...(taught !== undefined && { taught }),
  };
  if (task === undefined || drill?.end !== undefined)
    return { ...view, place: resultText(page), title: entry.title, hidesCauses: false };
  const { question } = task;
  const isAsking = question !== undefined && hasOpenQuestion && !isPageVisible;
  // The hidden page still shows that task, with its explanation.
  const done = page.shown < index ? ` (task ${page.shown + 1} is done)` : '';
  const progress =
    drill === undefined
      ? `task ${index + 1} of ${Math.max(taskCount, index + 1)}${done}`
      : `${drill.score.points} of ${counted(drill.score.maxPoints, 'point')}`;
  return {
    ...view,
    place: `${entryName(entry)}, ${progress}`,
    title: drill === undefined ? task.title : entry.title,
    hidesCauses: puzzle === 'drill',
    ...(isAsking && { question: { ask: question.ask, choices: question.choices.map(({ text }) => text) } }),
  };
}

export const EXAM_STRIP: LessonStrip = { place: 'Exam', title: 'Exam task', hidesCauses: true };

/** Only a drill needs a strip while it starts, because its cluster has the problems before the drill runs. */
export function startingStrip({ kind, title }: RunningPage['entry']): LessonStrip | undefined {
  return kind === 'drill' ? { place: 'Starting', title, hidesCauses: true } : undefined;
}

/** What the learner must still work out, and the window therefore hides. */
export function puzzleOf(page: RunningPage, facts: Pick<WindowFacts, 'isPageVisible'>): Puzzle | undefined {
  const { state, drill, taskCount } = page;
  if (state.current >= taskCount) return undefined;
  if (drill !== undefined) return drill.end === undefined ? 'drill' : undefined;
  const index = taskInView(page, facts);
  // The cluster pauses for a question while the page still shows the task before it, whose steps need the card.
  const isBeforeQuestion = state.waitsForAnswer && state.tasks[index]?.trace.length === 0;
  return isQuestionOpen(page, index) || isBeforeQuestion ? 'question' : undefined;
}

/** A look ahead does not close the question, so the view stays at the current task. */
function taskInView(page: RunningPage, { isPageVisible }: Pick<WindowFacts, 'isPageVisible'>): number {
  const { state, taskCount, shown } = page;
  return isPageVisible && state.current < taskCount && !hidesTitle(page, shown) ? shown : state.current;
}

function isQuestionOpen({ lesson, state, taskCount }: RunningPage, index: number): boolean {
  const hasQuestion = index < taskCount && lesson.tasks[index]?.question !== undefined;
  return hasQuestion && index === state.current && state.tasks[index]?.answer === undefined;
}

function shownFile(
  name: string,
  text: string | undefined,
  { hidesAnswer }: { readonly hidesAnswer: boolean },
): FileShape {
  if (hidesAnswer)
    return { name, documents: [], note: 'The picture would give the answer away, so it appears once you’ve answered.' };
  return text === undefined
    ? { name, documents: [], note: 'Open the file to see its maps and lists.' }
    : fileShape(name, text);
}

function isAboutSystemPods({ tasks }: RunningPage['lesson']): boolean {
  const selections = tasks.flatMap(({ goals }) => goals.map(({ check }) => valueAt(check, ['fields', 'selection'])));
  return selections.some(
    (each) => stringAt(each, 'plural') === 'pods' && stringAt(each, 'namespace') === 'kube-system',
  );
}
