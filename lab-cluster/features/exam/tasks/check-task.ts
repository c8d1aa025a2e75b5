// Tries an exam task for its author: the start earns nothing, the solution earns everything, and the generic cheats
// gain nothing.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { createCluster } from '../../../cluster/create-cluster.ts';
import type { ScriptResult } from '../../computer/script-runner.ts';
import { copyUserFiles } from '../../computer/user-files.ts';
import { granting, fieldsOf, statusSelections, writingStatus } from '../../course/cheats.ts';
import { earnedPoints } from '../../course/lesson.ts';
import { failureOf, strict } from '../../course/lesson-run.ts';
import { selected } from '../../course/selection.ts';
import { quoted } from '../../course/submission.ts';
import { WrittenStatuses } from '../../course/written-statuses.ts';
import type { FileCheck } from '../grading/exam-checks.ts';
import { type GoalResult, gradeTask } from '../grading/grade-task.ts';
import type { ExamTask } from './read-task.ts';
import { optionsOfTask, type Samples, shellWith, startTask } from './task-start.ts';

export interface CheckOptions {
  readonly samples?: Samples;
  /** Gets what the solution prints. */
  readonly onOutput?: (text: string) => void;
  readonly triesCheats?: boolean;
}

interface Candidate {
  readonly cluster: Cluster;
  hasFile(path: string): boolean;
  type(script: string, limitMs?: number): ScriptResult;
  grade(settleMs?: number): readonly GoalResult[];
}

/** Programs of the simulated computer that a real exam lacks. */
const OWN_COMMANDS = /(?:^|[;&|(`])\s*(?:sudo\s+)?(kubelab|code)\s|(crictl\s+--node|CRICTL_NODE)/m;
/** A cheat acts at once, and components undo it afterwards. */
const AFTER_CHEAT_MS = 0;
const AFTER_GRANT_MS = 3000;

/** Returns the problems. */
export function checkTask(
  task: ExamTask,
  { samples = {}, onOutput, triesCheats = true }: CheckOptions = {},
): readonly string[] {
  const [, program, flag] = OWN_COMMANDS.exec(task.solution.replace(/^\s*#.*$/gm, '')) ?? [];
  if ((program ?? flag) !== undefined) return [`solution: uses ${program ?? flag}, which the exam does not have`];
  let honest: Candidate;
  try {
    honest = sit(task, samples, onOutput);
  } catch (error) {
    return [(error as Error).message];
  }
  const free = firstEarned(task, honest.grade());
  if (free !== undefined)
    return [`goals: "${free}" earns points although the candidate does nothing; give it 0 points, or change it`];
  const byAnswers = triesCheats ? tryAnswers(task, honest) : [];
  if (byAnswers.length > 0) return byAnswers;
  const grants = granting({ task: { goals: task.goals, solution: '' } }, honest.cluster);
  const hasStatus = statusSelections(task).some((each) => selected(honest.cluster, each).length > 0);
  const failure = failureOf(honest.type(strict(task.solution)));
  if (failure !== undefined) return [`solution: ${failure}`];
  const missed = honest
    .grade()
    .flatMap(({ isMet, found }, index) => (isMet ? [] : [`"${task.goals[index]?.title}" (${found})`]));
  if (missed.length > 0) return [`solution: does not meet ${missed.join(', ')}`];
  if (!triesCheats) return [];
  // Only this cheat needs a second cluster.
  const byStatus = hasStatus ? tryStatus(task, honest.cluster, sit(task, samples)) : [];
  if (grants === '' || byStatus.length > 0) return byStatus;
  honest.type(grants);
  const isAccepted = honest.grade(AFTER_GRANT_MS).every(({ isMet }) => isMet);
  return isAccepted
    ? ['goals: accept the cheat "grant everything"; add a goal with `mayOnly`, or one with `not` and `reach`']
    : [];
}

/** These cheats change only files, and remove them again. */
function tryAnswers(task: ExamTask, candidate: Candidate): readonly string[] {
  const checks = fieldsOf<FileCheck>(task, 'file').filter(
    ({ path, node }) => node === undefined && !candidate.hasFile(path),
  );
  const paths = [...new Set(checks.map(({ path }) => quoted(path)))].join(' ');
  const cheats = {
    'write empty answers': 'true',
    'answer with every name': 'kubectl get nodes,namespaces,pods,services,deployments -A -o wide --request-timeout=2s',
  };
  for (const [name, command] of paths === '' ? [] : Object.entries(cheats)) {
    const problems = tryCheat(task, candidate, name, `${command} | tee ${paths} >/dev/null`);
    candidate.type(`rm -f ${paths}`);
    if (problems.length > 0) return problems;
  }
  return [];
}

function tryStatus(task: ExamTask, solvedCluster: Cluster, cheater: Candidate): readonly string[] {
  const objects = statusSelections(task).map((each) => selected(solvedCluster, each));
  return tryCheat(
    task,
    cheater,
    'write the status',
    writingStatus({ task, objects, statuses: new Set() }, cheater.cluster),
  );
}

function tryCheat(task: ExamTask, candidate: Candidate, name: string, script: string): readonly string[] {
  candidate.type(script);
  const won = firstEarned(task, candidate.grade(AFTER_CHEAT_MS));
  return won === undefined ? [] : [`goals: "${won}" accepts the cheat "${name}"`];
}

/** A candidate at the start of the task. */
export function sit(task: ExamTask, samples: Samples, onOutput?: (text: string) => void): Candidate {
  const cluster = createCluster(optionsOfTask(task));
  const files = startTask(task, cluster, samples);
  const statuses = new WrittenStatuses(cluster, () => false, []);
  const shell = shellWith(cluster, files, {
    afterStep: () => void statuses.update(cluster),
    ...(onOutput && { onOutput }),
  });
  return {
    cluster,
    hasFile: (path) => Object.hasOwn(files, path),
    type: (script, limitMs) => shell.run(`cd; ${script}`, limitMs),
    grade: (settleMs = task.settleMs) =>
      gradeTask({ ...task, settleMs }, { cluster, statuses, files: copyUserFiles(shell.computer.files) }),
  };
}

/** The title of the first goal that has earned points. */
function firstEarned({ goals }: ExamTask, results: readonly GoalResult[]): string | undefined {
  return goals[earnedPoints(goals, results).findIndex((points) => points > 0)]?.title;
}
