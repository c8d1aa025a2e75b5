// Reads what Home knows of the learner from the two mementos. Pure, so that the web app can call it before the
// extension has loaded.
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Learner } from '../../lab-cluster/features/paths/course-types.ts';
import { attemptsIn } from '../../lab-cluster/features/paths/saved-attempt.ts';
import { intactRecords } from '../lessons/saved-progress.ts';
import { fittedRecords } from '../../lab-cluster/migrations/moved-tasks.ts';

/**
 * For all windows. A later format of the progress needs another key, because Settings Sync also brings it to older
 * versions.
 */
export const globalKeys = {
  progress: 'kubelab.course.progress.v1',
  attempts: 'kubelab.course.attempts.v1',
  path: 'kubelab.course.path',
  hasClass: 'kubelab.course.hasClass',
  handInName: 'kubelab.handIn.name',
} as const;

/** Each workspace has its own clusters. */
export const workspaceKeys = { stopped: 'kubelab.course.stopped', runningExam: 'kubelab.course.runningExam' } as const;

interface Saved {
  get(key: string): unknown;
}

export function savedLearner(globalState: Saved, workspaceState: Saved): Learner {
  const attempts = attemptsIn(globalState.get(globalKeys.attempts));
  const records = fittedRecords(intactRecords(globalState.get(globalKeys.progress)), () => attempts);
  const [path, exam] = [globalState.get(globalKeys.path), workspaceState.get(workspaceKeys.runningExam)];
  const [step, task] = ['step', 'task'].map((field) => valueAt(workspaceState.get(workspaceKeys.stopped), [field]));
  return {
    records: Object.fromEntries(records),
    attempts,
    path: typeof path === 'string' ? path : undefined,
    stopped: typeof step === 'string' && typeof task === 'number' ? { step, task } : undefined,
    ...((globalState.get(globalKeys.hasClass) ?? globalState.get(globalKeys.handInName) !== undefined) === true && {
      hasClass: true,
    }),
    runningExam: exam === 'CKA' || exam === 'CKAD' ? exam : undefined,
  };
}
