// Grades one hand-in by replaying it in the teacher's own copy of its lesson, drill or exam tasks.
import { releaseTitle } from '../../api/shared/releases/choice.ts';
import { RELEASE } from '../../base/release.ts';
import { releaseToInstall } from '../../cluster/saved/saved-release.ts';
import { earnedPoints, type Goal, type Lesson } from '../course/lesson.ts';
import { optionsOf } from '../course/lesson-run.ts';
import { EXAM_NAMES } from '../exam/curricula.ts';
import { createSitting, taskOf } from '../exam/exam-run.ts';
import { type GoalResult, gradeTask } from '../exam/grading/grade-task.ts';
import { scoreOf } from '../exam/score.ts';
import type { Grade, GradedGoal, TaskGrade } from './class/class-types.ts';
import { plainLine } from './class/file-limits.ts';
import { lessonOf } from './fork-work.ts';
import { type HandIn, readHandIn } from './hand-in-file.ts';
import { countedAttempt } from './lesson-marks.ts';
import type { ReplayOptions } from './player.ts';
import { expectField } from './read-work.ts';
import { REPLAY_LIMITS } from './replay-budget.ts';
import { asksForRewind } from './asks-for-rewind.ts';
import { replayLesson } from './replay-lesson.ts';
import { replayTask } from './replay-task.ts';
import { durationMsOf, type Work, type WorkSource } from './work.ts';

type Marked = Omit<Grade, 'notes'> & { readonly isExact: boolean; readonly undoesStart?: boolean };

/** A mock exam has no command and no menu for these inputs. */
const NOT_IN_EXAM = new Set(['fault', 'repair', 'backup', 'kill', 'restart', 'machine', 'controlPlane', 'worker', 'packet', 'traffic']);
const MAX_SENTENCE = 400;
const UNDONE_DRILL = 'The learner went back in time to before the drill was set up, which can remove its fault. Ask for a new attempt.';
const UNDONE_LESSON = 'The learner went back in time into the starting state or a solution, so some goals may not be their own work.';

/** `sources`: one for each part. Throws an error if the hand-in cannot be graded. */
export function gradeHandIn(text: string, sources: readonly WorkSource[], options: Pick<ReplayOptions, 'nowMs'> = {}): Grade {
  const handIn = readHandIn(text);
  const [first] = sources;
  const marked = first && 'folder' in first ? markLesson(handIn, lessonOf(first.folder), options) : markTasks(handIn, sources, options);
  const { isExact: _, undoesStart = false, tasks, ...grade } = marked;
  const notes = [...(undoesStart ? [UNDONE_LESSON] : []), ...notesOf(handIn, marked)];
  return { ...grade, tasks: tasks.filter(({ goals }) => goals.length > 0), notes };
}

function markLesson({ parts, hints }: HandIn, lesson: Lesson, options: ReplayOptions): Marked {
  const replays = parts.map(({ work }) => {
    const { tasks, isExact, undoesStart } = replayLesson(work as Work, lesson, options);
    return { tasks, isExact, undoesStart };
  });
  const undoesStart = !asksForRewind(lesson) && replays.some((replay) => replay.undoesStart);
  if (undoesStart && lesson.kind === 'drill') throw new Error(UNDONE_DRILL);
  const attempts = replays.map(({ tasks }) => tasks);
  const tasks = lesson.tasks.map((task, index): TaskGrade => {
    const part = countedAttempt(attempts, index);
    const { goals = [], hint = -1, run, status } = attempts[part]?.[index] ?? {};
    const fitting = status === 'open' ? task.hints[hint] : undefined;
    return {
      key: String(index + 1),
      title: task.title,
      isOptional: task.isOptional === true,
      // An optional task opens by itself at the end of the lesson.
      goals: gradedGoals(task.goals, task.isOptional ? goals.map((goal) => (goal.isMet ? goal : undefined)) : goals),
      ...(fitting?.when && { hint: fitting.say }),
      ...(run !== undefined && { place: { part, run } }),
    };
  });
  const { points, maxPoints } = totalOf(tasks);
  const score = { points: lesson.kind === 'drill' ? Math.max(0, points - hints) : points, maxPoints };
  return {
    title: lesson.title,
    kubernetes: [versionOf(lesson)],
    tasks,
    ...score,
    undoesStart,
    isExact: replays.every(({ isExact }) => isExact),
  };
}

function markTasks({ step, seed, parts }: HandIn, sources: readonly WorkSource[], options: ReplayOptions): Marked {
  const exam = EXAM_NAMES.find((name) => step === `exam/${name}`);
  const files = sources.filter((source) => 'file' in source);
  const marked = createSitting({ exam, seed, tasks: files }, 0).tasks.map((sat, part) => {
    const [task, work] = [taskOf(sat, seed), parts[part]?.work];
    if (work === undefined) return { ...sat, version: versionOf(task), results: [], isExact: true };
    const isAllowed = exam === undefined || work.runs.every(({ entries }) => entries.every(([, , { type }]) => !NOT_IN_EXAM.has(type)));
    expectField(isAllowed, `parts[${part}].work`, 'free of actions that a mock exam does not allow');
    const { desk, isExact } = replayTask(work, task, files[part]?.samples ?? {}, options);
    return { ...sat, version: versionOf(task), results: gradeTask(task, desk), isExact };
  });
  const tasks = marked.map(({ name: key, title, goals, results }, part): TaskGrade => {
    return { key, title, isOptional: false, goals: gradedGoals(goals, results), ...(results.length > 0 && { place: { part } }) };
  });
  return {
    title: exam === undefined ? (tasks[0]?.title ?? '') : `${exam} mock exam`,
    kubernetes: [...new Set(marked.map(({ version }) => version))],
    tasks,
    ...(exam === undefined ? totalOf(tasks) : { points: scoreOf(exam, marked).percent, maxPoints: 100 }),
    isExact: marked.every(({ isExact }) => isExact),
  };
}

function versionOf(source: Pick<Lesson, 'cluster'>): string {
  return releaseTitle(releaseToInstall(optionsOf({ cluster: source.cluster, images: {} })));
}

function gradedGoals(
  goals: readonly Pick<Goal, 'title' | 'points'>[],
  results: readonly (GoalResult | undefined)[],
): readonly GradedGoal[] {
  const earned = earnedPoints(
    goals,
    results.map((result) => result ?? { isMet: false }),
  );
  return goals.map(({ title, points }, index) => {
    const [goal, result] = [{ title, points, earned: earned[index] ?? 0 }, results[index]];
    if (result === undefined || result.isMet) return { ...goal, state: result === undefined ? 'not tried' : 'reached' };
    const actual = result.miss && { actual: plainLine(result.miss.actual, MAX_SENTENCE) };
    return { ...goal, state: 'missed', found: plainLine(result.found, MAX_SENTENCE), ...actual };
  });
}

function totalOf(tasks: readonly TaskGrade[]): Pick<Grade, 'points' | 'maxPoints'> {
  const goals = tasks.flatMap((task) => (task.isOptional ? [] : task.goals));
  return { points: goals.reduce((sum, { earned }) => sum + earned, 0), maxPoints: goals.reduce((sum, { points }) => sum + points, 0) };
}

function notesOf({ parts, seen }: HandIn, { tasks, isExact }: Marked): readonly string[] {
  const works = parts.flatMap(({ work }) => work ?? []);
  const other = works.find(({ release }) => release !== RELEASE)?.release;
  const isLong = works.some((work) => durationMsOf(work) > REPLAY_LIMITS.exactHours * 3_600_000);
  const cause = isLong ? ', because long pauses were shortened' : other === undefined ? '' : ` in Kubelab ${other}`;
  const differing = tasks.flatMap(({ goals }, task) =>
    goals.filter(({ state }, at) => (state === 'reached') !== (seen[task]?.[at] === '1')),
  );
  const count = differing.length === 1 ? '1 goal' : `${differing.length} goals`;
  const comparison = differing.length === 0 ? 'The marks are the same.' : `The file says that the learner saw another mark for ${count}.`;
  if (!isExact) return [`The replay differed from the learner’s run${cause}. ${comparison}`];
  return differing.length === 0 ? [] : [comparison];
}
