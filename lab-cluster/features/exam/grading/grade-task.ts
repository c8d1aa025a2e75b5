// Grades an exam task by the state that the candidate has left. The cluster runs on meanwhile, as it would until an
// examiner looks.
import { initialKubeconfig } from '../../../clients/kubectl/config/kubeconfig.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { ScriptRunner } from '../../computer/script-runner.ts';
import type { UserFiles } from '../../computer/user-files.ts';
import { type Miss, readsObjects } from '../../course/check.ts';
import { testCheck } from '../../course/checks/registry.ts';
import { withCause } from '../../course/misses/cause.ts';
import type { WrittenStatuses } from '../../course/written-statuses.ts';
import type { ExamTask } from '../tasks/read-task.ts';
import { shellWith } from '../tasks/task-start.ts';
import { examChecks } from './exam-checks.ts';
import type { ExamWorld } from './exam-world.ts';

export interface GoalResult {
  readonly isMet: boolean;
  /** What the examiner found instead. Empty if the goal is met. */
  readonly found: string;
  readonly miss?: Miss;
}

export interface TaskWork {
  readonly cluster: Cluster;
  readonly files: UserFiles;
  /** It has followed the cluster since the candidate took over. */
  readonly statuses: WrittenStatuses;
}

/**
 * A container that crashes at its start is ready for a moment. So a goal must hold at two looks that are this far
 * apart.
 */
const CONFIRM_US = 7_000_000;
const FIRST_LOOK_US = 3_000_000;
const SCRIPT_LIMIT_MS = 60_000;
/** The candidate may have chosen another context or namespace. */
const OWN_KUBECONFIG = '/etc/examiner.conf';

export function gradeTask(task: Pick<ExamTask, 'goals' | 'settleMs'>, work: TaskWork): readonly GoalResult[] {
  return settledResults(task, work).map((result) => withCause(result, work.cluster));
}

function settledResults(
  { goals, settleMs }: Pick<ExamTask, 'goals' | 'settleMs'>,
  work: TaskWork,
): readonly GoalResult[] {
  const { cluster } = work;
  const look = createLook(goals, work);
  const endUs = cluster.nowUs + settleMs * 1000;
  let first: readonly GoalResult[];
  for (let waitUs = FIRST_LOOK_US; ; waitUs *= 3) {
    cluster.runUntil(Math.max(cluster.nowUs, Math.min(cluster.nowUs + waitUs, endUs)));
    const isLast = cluster.nowUs >= endUs;
    first = look();
    if (!isLast && !first.every(({ isMet }) => isMet)) continue;
    if (first.every(({ isMet }, index) => !isMet || goals[index]?.points === 0)) return first;
    cluster.runUntil(cluster.nowUs + CONFIRM_US);
    const both = look().map((second, index) => (second.isMet ? (first[index] ?? second) : second));
    if (isLast || both.every(({ isMet }) => isMet)) return both;
  }
}

/** Tests single checks. Its shell starts with the first script. */
export function examinerOf({ cluster, files }: Omit<TaskWork, 'statuses'>): ExamWorld {
  let shell: ScriptRunner | undefined;
  const run: ExamWorld['run'] = (script) => {
    if (shell === undefined) (shell = shellWith(cluster, files)).computer.writeText(OWN_KUBECONFIG, initialKubeconfig);
    return shell.run(`cd; export KUBECONFIG=${OWN_KUBECONFIG}; ${script}`, SCRIPT_LIMIT_MS);
  };
  const read: ExamWorld['read'] = (path) => {
    const content = files[toBytes(path)]?.content;
    return content === undefined ? undefined : toText(content);
  };
  const test: ExamWorld['test'] = (check) => testCheck(check, world, examChecks);
  const world: ExamWorld = {
    cluster,
    interactions: [],
    marks: new Map(),
    doubt: undefined,
    isEarned: undefined,
    run,
    read,
    test,
  };
  return world;
}

function createLook(goals: ExamTask['goals'], work: TaskWork): () => readonly GoalResult[] {
  const examiner = examinerOf(work);
  return () => {
    const doubt = work.statuses.update(work.cluster);
    return goals.map(({ check }) => {
      if (doubt !== undefined && readsObjects(check)) return { isMet: false, found: doubt };
      const { holds, text, miss } = examiner.test(check);
      return { isMet: holds, found: holds ? '' : text, ...(!holds && miss && { miss }) };
    });
  };
}
