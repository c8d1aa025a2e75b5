// Grades a submission: does what its files say in the lesson's cluster, and reports each goal.
import type { Lesson } from './lesson.ts';
import { startHeadless } from './lesson-run.ts';

export interface GradedTask {
  readonly title: string;
  /** What the submission's commands printed. */
  readonly output: string;
  readonly goals: readonly { readonly title: string; readonly points: number; readonly isMet: boolean; readonly found: string }[];
}

const WHOLE_SCRIPT = 'solution.sh';

/** Tasks without goals are left out: a submission does not answer questions. */
export function grade(lesson: Lesson, submission: Readonly<Record<string, string>>): readonly GradedTask[] {
  const run = startHeadless(lesson, { ...lesson.files, ...submission });
  const { progress } = run;
  const outputs = lesson.tasks.map((_, index) => {
    if (progress.current === index) run.answerRightly();
    const script = scriptOf(lesson, index, submission);
    const output = script === '' ? '' : run.type(script).output;
    run.finish(index);
    if (progress.current === index) progress.skip(index);
    return output;
  });
  const { tasks } = progress.state();
  return lesson.tasks
    .map(({ title, goals }, index) => ({
      title,
      output: outputs[index] ?? '',
      goals: goals.map(({ title: goal, points }, at) => {
        const { isMet = false, found = '' } = tasks[index]?.goals[at] ?? {};
        return { title: goal, points, isMet, found };
      }),
    }))
    .filter(({ goals }) => goals.length > 0);
}

/** A submission has a script for each task, or one for the whole lesson, or only manifests. */
function scriptOf({ tasks }: Lesson, index: number, submission: Readonly<Record<string, string>>): string {
  const paths = Object.keys(submission).sort();
  const isFirst = index === tasks.findIndex(({ goals }) => goals.length > 0);
  const own = submission[`task-${index + 1}.sh`] ?? (isFirst ? submission[WHOLE_SCRIPT] : undefined);
  if (own !== undefined) return own.replaceAll('\r\n', '\n');
  if (paths.some((path) => path === WHOLE_SCRIPT || /^task-\d+\.sh$/.test(path)) || tasks[index]?.goals.length === 0) return '';
  // A file belongs to the tasks that open it, and all others to the first task.
  const isOwn = (path: string): boolean => path === tasks[index]?.open || (isFirst && tasks.every(({ open }) => open !== path));
  const flags = paths
    .filter((path) => /\.(?:ya?ml|json)$/i.test(path) && isOwn(path))
    .map((path) => `-f './${path.replaceAll("'", "'\\''")}'`);
  // The second try is for objects whose namespace stands in a later file.
  return flags.length === 0 ? '' : `kubectl apply ${flags.join(' ')} 2>/dev/null || kubectl apply ${flags.join(' ')}`;
}
