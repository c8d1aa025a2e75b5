// Makes copies of a learner's cluster and a solved one, for an exam task and a drill alike.
import type { Cluster } from '../../cluster/cluster-types.ts';
import { toText } from '../../unix/bytes.ts';
import type { ScriptResult } from '../computer/script-runner.ts';
import { copyUserFiles } from '../computer/user-files.ts';
import type { Check, Verdict } from '../course/check.ts';
import type { Goal, Lesson } from '../course/lesson.ts';
import { LessonRun, strict } from '../course/lesson-run.ts';
import { withCause } from '../course/misses/cause.ts';
import type { Desk } from '../exam/desk.ts';
import { taskOf } from '../exam/exam-run.ts';
import { examinerOf, type GoalResult, gradeTask } from '../exam/grading/grade-task.ts';
import type { ExamTask } from '../exam/tasks/read-task.ts';
import { shellWith } from '../exam/tasks/task-start.ts';
import { answeredLesson } from '../hand-in/answered-revision.ts';
import type { ReplayOptions } from '../hand-in/player.ts';
import { type ReplayedLesson, replayLesson } from '../hand-in/replay-lesson.ts';
import { replayTask } from '../hand-in/replay-task.ts';
import type { Work, WorkSource } from '../hand-in/work.ts';

export interface Copy {
  readonly cluster: Cluster;
  /** Its instants are those of the recorded work. */
  readonly isExact: boolean;
  readonly hint?: string | undefined;
  /** The texts of the learner's files, by their absolute paths. */
  files(): Readonly<Record<string, string>>;
  /** Runs a script in the learner's shell. */
  type(script: string): ScriptResult;
  test(check: Check): Verdict;
  grade(): readonly GoalResult[];
}

export interface Copies {
  readonly goals: readonly Goal[];
  readonly solution: string;
  /** A new copy of what the learner has left. */
  own(): Copy;
  /** A new copy from before the command with this index. Its files are those of the end. */
  before(command: number): Copy;
  /**
   * The same starting state after the solution. `revision` is that of the start. Undefined if the solution misses a
   * goal.
   */
  solved(): { readonly copy: Copy; readonly revision: number } | undefined;
}

export function copiesOf(work: Work, source: WorkSource, options: ReplayOptions): Copies {
  if ('folder' in source) {
    const lesson = answeredLesson(source.folder, work).copy;
    const { goals = [], solution = '' } = lesson.tasks[0] ?? {};
    return createCopies(work, { goals, solution }, (part, command) =>
      drillCopy(lesson, replayLesson(part, lesson, { ...options, command })),
    );
  }
  const task = taskOf(source, work.seed ?? 0);
  return createCopies(work, task, (part, command) =>
    taskCopy(task, replayTask(part, task, source.samples, { ...options, command })),
  );
}

function createCopies(
  work: Work,
  { goals, solution }: Pick<Copies, 'goals' | 'solution'>,
  copyOf: (work: Work, command?: number) => Copy,
): Copies {
  const start = { ...work, runs: work.runs.slice(0, 1).map((run) => ({ ...run, entries: [], to: run.from })) };
  const before: Copies['before'] = (command) => (command === 0 ? copyOf(start) : copyOf(work, command - 1));
  const solved: Copies['solved'] = () => {
    const { files: _, ...withoutFiles } = start;
    const copy = copyOf(withoutFiles);
    const { revision } = copy.cluster;
    copy.type(strict(solution));
    return copy.grade().every(({ isMet }) => isMet) ? { copy, revision } : undefined;
  };
  return { goals, solution, own: () => copyOf(work), before, solved };
}

function taskCopy(task: ExamTask, { desk, isExact }: { readonly desk: Desk; readonly isExact: boolean }): Copy {
  const { cluster } = desk;
  return {
    cluster,
    isExact,
    files: () =>
      Object.fromEntries(
        Object.entries(desk.files).flatMap(([path, { content }]) =>
          content === undefined ? [] : [[toText(path), toText(content)]],
        ),
      ),
    type(script) {
      const shell = shellWith(cluster, desk.files);
      const result = shell.run(`cd; ${script}`);
      desk.files = copyUserFiles(shell.computer.files);
      return result;
    },
    test: (check) => examinerOf(desk).test(check),
    grade: () => gradeTask(task, desk),
  };
}

function drillCopy(lesson: Lesson, { progress, isExact }: ReplayedLesson): Copy {
  const { cluster } = progress;
  const hint = lesson.tasks[0]?.hints[progress.state().tasks[0]?.hints[0] ?? -1];
  let run: LessonRun | undefined;
  return {
    cluster,
    isExact,
    hint: hint?.when && hint.say,
    files: () => ({}),
    type: (script) => (run ??= new LessonRun(progress, lesson.files)).type(script),
    test: (check) => examinerOf({ cluster, files: {} }).test(check),
    grade() {
      // A drill is marked at the instant of its end. Only a change gets time to take effect.
      run?.answerRightly();
      run?.finish(0);
      return (progress.state().tasks[0]?.goals ?? []).map((goal) => withCause(goal, cluster));
    },
  };
}
