// Replays the attempts in the hand-in of a lesson or drill, each in its own revision.
import type { LessonFolder } from '../../course/lesson.ts';
import { setupOf } from '../../course/revisions/revision.ts';
import { answeredLesson, lessonOf } from '../answered-revision.ts';
import { asksForRewind } from '../asks-for-rewind.ts';
import type { HandIn } from '../hand-in-file.ts';
import { countedAttempt } from '../lesson-marks.ts';
import type { ReplayOptions } from '../player.ts';
import { replayLesson } from '../replay-lesson.ts';
import type { Work } from '../work.ts';
import { doubtOf, type Evidence, type Replayed } from './evidence.ts';
import { type TaskOutline, totalOf } from './points.ts';

const UNDONE_DRILL =
  'The learner went back in time to before the drill was set up, which can remove its fault. Ask for a new attempt.';
const UNDONE_LESSON =
  'The learner went back in time into the starting state or a solution, so some goals may not be their own work.';

export function lessonEvidence({ parts, hints, seen }: HandIn, folder: LessonFolder, options: ReplayOptions): Replayed {
  const attempts = parts.map(({ work }) => attemptOf(work as Work, folder, options));
  const latest = attempts.at(-1) as (typeof attempts)[number];
  const { lesson } = latest;
  const undoesStart = attempts.some((attempt) => attempt.undoesStart);
  if (undoesStart && lesson.kind === 'drill') throw new Error(UNDONE_DRILL);
  const marks = attempts.map((attempt) => attempt.marks);
  // If a replay fails a task, another attempt counts for it than did for the learner. So one doubt holds for all tasks.
  const doubts = attempts.flatMap((attempt) => attempt.doubt ?? []);
  const doubt = doubts.find((each) => each !== 'updated') ?? doubts[0];
  const tasks = lesson.tasks.map((own, index): Evidence => {
    const part = countedAttempt(marks, index);
    const { tasks: answered, revision } = (attempts[part] ?? latest).lesson;
    const task = answered[index] ?? own;
    const { goals = [], hint = -1, run, status } = marks[part]?.[index] ?? {};
    const fitting = status === 'open' ? task.hints[hint] : undefined;
    const isChanged = JSON.stringify(task.goals) !== JSON.stringify(lessonOf(folder).tasks[index]?.goals);
    return {
      key: String(index + 1),
      title: task.title,
      isOptional: task.isOptional === true,
      goals: task.goals,
      // An optional task opens by itself at the end of the lesson.
      results: task.isOptional ? goals.map((goal) => (goal.isMet ? goal : undefined)) : goals,
      seen: seen[index] ?? '',
      doubt,
      ...(isChanged && { revision }),
      ...(fitting?.when && { hint: fitting.say }),
      ...(run !== undefined && { place: { part, run } }),
    };
  });
  const cost = lesson.kind === 'drill' ? hints : 0;
  return {
    title: lesson.title,
    clusters: [lesson.cluster],
    tasks,
    earlier: attempts.flatMap(({ name }) => name ?? []),
    notes: undoesStart ? [UNDONE_LESSON] : [],
    score: (marksOf) =>
      totalOf(
        tasks.map((task) => ({ ...task, marks: marksOf(task) })),
        cost,
      ),
    seenScore: totalOf(
      seen.map((text, index) => asSeen(text, tasks[index])),
      cost,
    ),
  };
}

function attemptOf(work: Work, folder: LessonFolder, options: ReplayOptions) {
  const { copy: lesson, found, name } = answeredLesson(folder, work);
  const { tasks: marks, isExact, undoesStart } = replayLesson(work, lesson, options);
  const doubt = doubtOf(work, { found, isExact, setup: setupOf(lesson) });
  return { lesson, name, marks, doubt, undoesStart: undoesStart && !asksForRewind(lesson) };
}

/** Simplified: format 1 has no points. If a task had another number of goals then, each counts as one. */
function asSeen(seen: string, task: TaskOutline = { goals: [] }) {
  const marks = Array.from(seen, (mark) => ({ isMet: mark === '1' }));
  const fits = seen === '' || seen.length === task.goals.length;
  return { ...task, marks, goals: fits ? task.goals : marks.map(() => ({ title: '', points: 1 })) };
}
