// Builds the cluster of a work for a user who wants to look at it.
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import type { Desk } from '../exam/desk.ts';
import { taskOf } from '../exam/exam-run.ts';
import { answeredLesson, answeredTask } from './answered-revision.ts';
import type { ReplayOptions } from './player.ts';
import { readWork } from './read-work.ts';
import { replayLesson } from './replay-lesson.ts';
import { replayTask } from './replay-task.ts';
import { commandsOf, type WorkSource } from './work.ts';

export interface Fork {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  /** Of an exam task. */
  readonly desk?: Desk;
  readonly isExact: boolean;
  /** The learner's command lines up to this state. */
  readonly commands: readonly string[];
}

/** The cluster shows the causes that a drill or an exam hides. */
export function forkWork(text: string, source: WorkSource, until: ReplayOptions): Fork {
  const work = readWork(text);
  const runs = work.runs.slice(0, (until.run ?? work.runs.length) + 1);
  const commands = commandsOf({ ...work, runs }).flatMap(({ line }, index) =>
    index <= (until.command ?? index) ? [line] : [],
  );
  if ('folder' in source) {
    const { progress, options, isExact } = replayLesson(work, answeredLesson(source.folder, work).copy, until);
    progress.stop();
    return { cluster: progress.cluster, options, isExact, commands };
  }
  const { desk, isExact } = replayTask(
    work,
    taskOf(answeredTask(source, work).copy, work.seed ?? 0),
    source.samples,
    until,
  );
  const { cluster, options } = desk;
  cluster.faults.reveal();
  return { cluster, options, desk, isExact, commands };
}
