// Repeats a candidate's work in the reader's own copy of an exam task.
import { lastingFaults } from '../../cluster/faults/lasting-faults.ts';
import { copyUserFiles } from '../computer/user-files.ts';
import { createDesk, type Desk, restartDesk, START_MS } from '../exam/desk.ts';
import { START_RECORD } from '../exam/grading/start-record.ts';
import type { ExamTask } from '../exam/tasks/read-task.ts';
import { type Samples, shellWith } from '../exam/tasks/task-start.ts';
import { type ReplayOptions, withPlayer } from './player.ts';
import { commandsOf, type Work } from './work.ts';

export interface ReplayedTask {
  /** It is not graded yet. Its files are those at the end of the work, also if the replay stops earlier. */
  readonly desk: Desk;
  readonly isExact: boolean;
}

/** `task` must have the values of the work's seed. Throws an error if the work is damaged, or exceeds a limit. */
export function replayTask(work: Work, task: ExamTask, samples: Samples, options: ReplayOptions = {}): ReplayedTask {
  return withPlayer(work, options, (player) => {
    const { calendarMs = 0 } = work.runs[0]?.options ?? {};
    const created = createDesk(task, samples, calendarMs + START_MS);
    if (created.problem !== undefined) throw new Error(`the task ${task.name} does not start (${created.problem})`);
    let { desk } = created;
    const record = desk.files[START_RECORD];
    for (const [index, run] of work.runs.entries()) {
      if (index > 0) desk = restarted(desk);
      const { cluster, statuses } = desk;
      let { revision } = cluster;
      const observe = (): void => {
        if (cluster.revision !== revision) statuses.update(cluster);
        ({ revision } = cluster);
      };
      player.budget.spend(cluster);
      player.play(run, { cluster, options: desk.options, observe });
      if (player.isOver) break;
    }
    // The copy leaves out what a file puts into system folders, where it could replace the grader's programs.
    desk.files = copyUserFiles(shellWith(desk.cluster, player.translated(work.files ?? desk.files)).computer.files);
    // `unchanged` compares with the start of this replay. The file's record may be edited, or made for the goals of
    // another release.
    if (record !== undefined) desk.files = { ...desk.files, [START_RECORD]: record };
    desk.history = commandsOf(work)
      .slice(0, options.command === undefined ? undefined : options.command + 1)
      .flatMap(({ line }) => line.split('\n'));
    return { desk, isExact: player.isExact };
  });
}

function restarted({ cluster, options, files, history, statuses }: Desk): Desk {
  const writtenFields = statuses.fieldsAt(cluster.eventCount);
  return restartDesk({
    options,
    files,
    history,
    writtenFields,
    state: cluster.save(),
    dateMs: cluster.dateMs,
    faults: lastingFaults(cluster),
  });
}
