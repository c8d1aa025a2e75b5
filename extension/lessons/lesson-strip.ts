// What the strip in the cluster view says about the running lesson. Pure.
import { counted, entryName, hidesTitle, resultText, type RunningPage } from '../../webview/lesson/protocol.ts';
import type { FileShape, LessonStrip } from '../../webview/protocol.ts';
import { stringAt, valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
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
  // A look ahead does not close the question, so the view stays at the current task.
  const index =
    isPageVisible && state.current < taskCount && !hidesTitle(page, page.shown) ? page.shown : state.current;
  const task = state.current < taskCount ? lesson.tasks[index] : undefined;
  // The page after the last task still explains that task.
  const { picture, open, box, taught: ownTaught } = task ?? lesson.tasks[taskCount - 1] ?? {};
  const hasOpenQuestion =
    task?.question !== undefined && index === state.current && state.tasks[index]?.answer === undefined;
  // The cluster pauses for a question while the page still shows the task before it, whose steps need the card.
  const isBeforeQuestion = state.waitsForAnswer && state.tasks[index]?.trace.length === 0;
  const hidesAnswer = drill === undefined && task !== undefined && (hasOpenQuestion || isBeforeQuestion);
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
    hidesCauses: drill !== undefined,
    ...(isAsking && { question: { ask: question.ask, choices: question.choices.map(({ text }) => text) } }),
  };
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
