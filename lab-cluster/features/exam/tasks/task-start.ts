// Makes the starting state of an exam task: a cluster of its own, and the files of the candidate's computer.
import { initialKubeconfig } from '../../../clients/kubectl/config/kubeconfig.ts';
import { createRng } from '../../../base/sim/rng.ts';
import type { Cluster, ClusterOptions } from '../../../cluster/cluster-types.ts';
import { ScriptRunner } from '../../computer/script-runner.ts';
import { copyUserFiles, type UserFiles, writeUserFiles } from '../../computer/user-files.ts';
import { ADD_ONS_READY_US, failureOf, optionsOf, strict, WAIT_LIMIT_US } from '../../course/lesson-run.ts';
import { quoted } from '../../course/submission.ts';
import { START_RECORD } from '../grading/start-record.ts';
import { recordStart } from '../grading/unchanged-check.ts';
import type { ExamTask } from './read-task.ts';

/** The manifests of `walkthroughs/samples/`, by their paths there. */
export type Samples = Readonly<Record<string, string>>;

const ANSWERS_FOLDER = '/opt/answers';
/** The candidate does not get this folder. */
const SAMPLES_FOLDER = '/etc/samples';

/** Generated names and the places of pods differ with the seed, too. */
export function optionsOfTask(task: ExamTask): ClusterOptions {
  return { ...optionsOf(task), seed: createRng(task.seed, `cluster of ${task.name}`).below(2 ** 31) };
}

/**
 * Brings a new cluster into the starting state, and returns the candidate's files. Throws an error if the task's
 * `start` fails.
 */
export function startTask(task: ExamTask, cluster: Cluster, samples: Samples): UserFiles {
  cluster.runUntil(ADD_ONS_READY_US);
  const runner = shellWith(cluster, {}, { hasStartTime: false });
  runner.computer.makeFolders(ANSWERS_FOLDER);
  runner.computer.writeText('/root/.kube/config', initialKubeconfig);
  for (const name of task.install) {
    const files = Object.entries(samples).filter(([path]) => `${path}/`.startsWith(`${name}/`));
    for (const [path, text] of files) runner.computer.writeText(`${SAMPLES_FOLDER}/${path}`, text);
    const failure = failureOf(runner.run(`kubectl apply -f ${quoted(`${SAMPLES_FOLDER}/${name}`)}`));
    if (failure !== undefined)
      throw new Error(`install: ${files.length === 0 ? `the samples have no ${name}` : failure}`);
    cluster.runToIdle(WAIT_LIMIT_US);
  }
  const problem = task.start === '' ? undefined : failureOf(runner.run(strict(`cd; ${task.start}`)));
  if (problem !== undefined) throw new Error(`start: ${problem}`);
  cluster.runToIdle(WAIT_LIMIT_US);
  cluster.forgetEpisodes();
  const record = recordStart(task.goals, cluster, copyUserFiles(runner.computer.files));
  if (record !== undefined) runner.computer.writeText(START_RECORD, record);
  return copyUserFiles(runner.computer.files);
}

/** A new computer that has these files. */
export function shellWith(
  cluster: Cluster,
  files: UserFiles,
  options?: ConstructorParameters<typeof ScriptRunner>[1],
): ScriptRunner {
  const runner = new ScriptRunner(cluster, { hasStartTime: true, isOfCourse: true, ...options });
  writeUserFiles(runner.computer.files, files);
  return runner;
}
