// Plays a lesson in the live lab of the development page as a learner does: answers its questions, and types its
// solutions.
import { utf8ByteText } from '../../lab-cluster/base/text/utf8.ts';
import type { Lesson, LessonFolder } from '../../lab-cluster/features/course/lesson.ts';
import type { LessonState } from '../../lab-cluster/features/course/lesson-state.ts';
import { readLesson } from '../../lab-cluster/features/course/read-lesson.ts';
import type { LiveLab } from './live-lab-types.ts';
import { runnable } from '../../lab-cluster/features/course/solution/runnable.ts';

export interface PlayedLesson {
  readonly lesson: Lesson;
  /** Shows the picture of a task. */
  show(task: number): void;
  /** Returns false if the task is still open after ten minutes of the cluster's time. */
  solve(task: number): Promise<boolean>;
}

const stepMs = 1000;
const maxSteps = 132;
let terminals = 0;

export async function playLesson(lab: LiveLab, folder: LessonFolder): Promise<PlayedLesson> {
  const read = readLesson(folder);
  if ('problems' in read) throw new Error(read.problems.join('\n'));
  const { lesson } = read;
  const terminal = ++terminals;
  let state: LessonState | undefined;
  let isTyping = false;
  lab.onEvent((message) => {
    if (message.event === 'lesson') state = message.state;
    if (message.event === 'packet') lab.send({ type: 'packetSeen', walk: message.walk });
    if (message.event !== 'terminal') return;
    const { change } = message;
    if (change.type === 'line' && message.terminal === terminal) isTyping = false;
    if (change.type !== 'question') return;
    const wantsAll = change.question.type === 'sync' && change.question.wantsAll;
    void lab.call('answerTerminal', { question: change.number, updates: wantsAll ? entriesOf(lesson) : [] });
  });
  if (terminal > 1) await lab.call('closeTerminal', { terminal: terminal - 1 });
  lab.send({ type: 'state', state: null });
  await lab.call('startLesson', { folder });
  await lab.call('openTerminal', {
    terminal,
    columns: 100,
    rows: 14,
    history: [],
    folder: { key: 'lesson', name: 'lesson', isLesson: true },
  });
  return {
    lesson,
    show(index) {
      const { title = '', picture = 'cluster', box, taught } = lesson.tasks[index] ?? {};
      const hidesCauses = lesson.kind === 'drill';
      lab.send({
        type: 'editorState',
        patch: {
          lesson: {
            place: `Task ${index + 1}`,
            title,
            picture: picture === 'file' ? 'application' : picture,
            hidesCauses,
            isPageVisible: true,
            ...(box && { box }),
            ...(taught && { taught }),
          },
        },
      });
      lab.send({ type: 'showLive' });
    },
    async solve(index) {
      const { question, solution = '' } = lesson.tasks[index] ?? {};
      if (question !== undefined)
        await lab.call('answerQuestion', { choice: question.choices.findIndex(({ isRight }) => isRight) });
      isTyping = solution !== '';
      // In braces, the shell reads all lines first. Otherwise a program such as ssh would take the next ones as its
      // input.
      if (isTyping)
        await lab.call('typeInTerminal', {
          terminal,
          text: `{\n${runnable(solution).trimEnd()}\n:\n}\n`,
          isScript: true,
        });
      const isDone = () => (state?.current ?? 0) > index && (!isTyping || state?.waitsForAnswer === true);
      // A skip could run past the instant at which the next question pauses the cluster.
      if (lesson.tasks[index + 1]?.question?.pauses) await new Promise((resolve) => setTimeout(resolve, 3 * stepMs));
      for (let step = 0; step < maxSteps && !isDone(); step++)
        await lab.call('skip', { ms: step < 15 ? stepMs : 5 * stepMs });
      return isDone();
    },
  };
}

/** The learner's files, each after its folder. */
function entriesOf({ files }: Lesson) {
  const folders = new Set(
    Object.keys(files).flatMap((path) => (path.includes('/') ? [path.slice(0, path.lastIndexOf('/'))] : [])),
  );
  return [
    ...[...folders].map((path) => ({ path, entry: true })),
    ...Object.entries(files).map(([path, text]) => ({ path, entry: utf8ByteText(text) })),
  ];
}
