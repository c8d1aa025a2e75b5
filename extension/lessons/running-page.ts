// Completes the page of a running lesson with what the course and the window know: earlier progress, the next step, the
// terminal.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { CourseIndex, Learner } from '../../lab-cluster/features/paths/course-types.ts';
import { nextStep } from '../../lab-cluster/features/paths/path-state.ts';
import type { RunningPage } from '../../webview/lesson/protocol.ts';
import { readSetting } from '../settings.ts';
import type { RunningLesson } from './running-lesson.ts';
import type { CourseServices } from './services.ts';
import { savedIndex } from '../../lab-cluster/migrations/moved-tasks.ts';

interface CourseFacts {
  readonly index: CourseIndex;
  readonly learner: Learner;
  readonly attempt: number;
  /** The terminal is about to open. */
  readonly isArranging: boolean;
}

export function runningPage(
  { terminals }: CourseServices,
  { page, entry, state, isOver, files }: RunningLesson,
  { index, learner, attempt, isArranging }: CourseFacts,
): RunningPage {
  const doneTasks = learner.records[entry.id]?.doneTasks ?? [];
  // The learner has done these tasks before the lesson continued in a new cluster.
  const tasks = state.tasks.map((task, place) =>
    task.status === 'skipped' && doneTasks.includes(savedIndex(entry.id, page.lesson, place))
      ? { ...task, status: 'done' as const }
      : task,
  );
  return {
    ...page,
    attempt,
    hasClass: learner.hasClass,
    missingTerminal:
      isOver || (isArranging && !terminals.needsTrust) ? undefined : terminals.whyMissing(host.uriOf(files.folder)),
    state: { ...state, tasks },
    skipped: tasks.filter(({ status }) => status === 'skipped').length,
    next: nextStep(index, learner, stepIdOf(entry)),
    analogy: readSetting(vscode.workspace.getConfiguration(), 'kubelab.analogy'),
  };
}
