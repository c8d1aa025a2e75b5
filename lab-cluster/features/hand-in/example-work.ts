// Plays an example learner, with the solutions and the mistakes that a lesson lists. The class page shows a class of
// them.
import type { LessonFolder } from '../course/lesson.ts';
import { LessonRun } from '../course/lesson-run.ts';
import { lessonOf } from './answered-revision.ts';
import { startedAt } from './lesson-clusters.ts';
import { LessonRecorder, type LessonWork } from './record/lesson-recorder.ts';

const WATCHING_MS = 20_000;
const FIRST_DATE_MS = 1_767_225_600_000;

/** Every second learner stops at a mistake, in the task that lists the most. */
export function exampleWork(folder: LessonFolder, learner: number): LessonWork {
  const lesson = lessonOf(folder);
  const mistakes = lesson.tasks.map(({ hints }) => hints.flatMap(({ mistake }) => mistake ?? []));
  const [hardest = []] = mistakes.toSorted((a, b) => b.length - a.length);
  const { progress, options } = startedAt(
    lesson,
    { type: 'start', task: 0 },
    { calendarMs: FIRST_DATE_MS + learner * 60_000 },
  );
  const recorder = new LessonRecorder(progress, options, { type: 'start', task: 0 });
  const run = new LessonRun(progress, lesson.files);
  for (const [index, { question }] of lesson.tasks.entries()) {
    const choice = question?.choices.findIndex(({ isRight }) => isRight);
    const files = { ...lesson.files, ...run.changedFiles };
    if (choice !== undefined && progress.current === index)
      recorder.noteChoice(choice, files, () => new LessonRun(progress, files).answer(choice));
    if (learner % 2 === 1 && mistakes[index] === hardest) {
      run.type(hardest[(learner >> 1) % hardest.length] ?? '');
      run.wait(WATCHING_MS);
      break;
    }
    if (progress.current === index) run.solve();
  }
  return recorder.work;
}
