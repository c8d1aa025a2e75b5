// What a candidate has for one task: a cluster, and the files and typed lines of a computer. It turns into one text, and back.
import { asRecorded, NEWEST_GENERATION } from '../../api/shared/releases/generations.ts';
import { RELEASE } from '../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { applyLasting, type LastingFault, lastingFaults } from '../../cluster/faults/lasting-faults.ts';
import { withExactRelease } from '../../cluster/saved/saved-release.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import { historyLimits } from '../../cluster/time/history-limits.ts';
import { type Place, replay } from '../../cluster/time/replay.ts';
import { inputEntry, inputIn } from '../../cluster/time/session-format.ts';
import { parseTaggedJson, taggedJson } from '../../cluster/time/session-json.ts';
import type { UserFiles } from '../computer/user-files.ts';
import { type WrittenField, WrittenStatuses } from '../course/written-statuses.ts';
import { type Recording, WorkRecorder } from '../hand-in/record/work-recorder.ts';
import type { TaskWork } from './grading/grade-task.ts';
import type { ExamTask } from './tasks/read-task.ts';
import { optionsOfTask, type Samples, startTask } from './tasks/task-start.ts';

export interface Desk extends TaskWork {
  readonly options: ClusterOptions;
  files: UserFiles;
  /** The latest line is the last. */
  history: readonly string[];
  readonly recorder: WorkRecorder;
}

interface SavedDesk extends Pick<Desk, 'options' | 'files' | 'history'> {
  readonly release: string;
  readonly dateMs: number;
  /** Absent if the log of inputs is not complete. */
  readonly recording?: { readonly inputs: readonly unknown[]; readonly end: Place; readonly hash: string };
  /** Absent if the machines have no etcd yet. */
  readonly state: SavedState | undefined;
  readonly faults: readonly LastingFault[];
  readonly writtenFields: readonly WrittenField[];
  /** Earlier releases saved none. */
  readonly work?: Recording;
}

/** Twenty clusters share the memory, and an exam has no rewind. */
const HISTORY_MEGABYTES = 16;
/** The start runs faster than real time. The cluster's date begins earlier, so that it is not ahead afterwards. */
export const START_MS = 600_000;
const RESTART_US = 30_000_000;

/** If the task's `start` fails, the desk has the cluster as it is then, and `problem` says why. */
export function createDesk(
  task: ExamTask,
  samples: Samples,
  dateMs: number,
  generation = NEWEST_GENERATION,
): { readonly desk: Desk; readonly problem?: string } {
  const options = { ...optionsOfTask(task), ...historyLimits(HISTORY_MEGABYTES), generation, calendarMs: Math.floor(dateMs) - START_MS };
  const cluster = createCluster(options);
  try {
    return { desk: deskOf(cluster, options, { files: startTask(task, cluster, samples), history: [], writtenFields: [] }) };
  } catch (error) {
    return { desk: deskOf(cluster, options, { files: {}, history: [], writtenFields: [] }), problem: (error as Error).message };
  }
}

export function saveDesk({ cluster, options, files, history, statuses, recorder }: Desk): string {
  statuses.update(cluster);
  const { eventCount, nowUs, dateMs, traceHash } = cluster;
  const inputs = cluster.inputs.map(inputEntry);
  const isComplete = cluster.inputsEndUs === undefined && !inputs.includes(undefined);
  return taggedJson({
    release: RELEASE,
    options: withExactRelease(options),
    dateMs,
    ...(isComplete && { recording: { inputs, end: { eventCount, atUs: nowUs }, hash: traceHash } }),
    state: cluster.save(),
    faults: lastingFaults(cluster),
    writtenFields: statuses.fieldsAt(eventCount),
    files,
    history,
    work: recorder.recording,
  } satisfies SavedDesk);
}

/**
 * Runs the saved inputs again, so that containers keep their logs and restart counts. If they lead elsewhere, as they may after an
 * update, every process starts again from the stored state. Throws an error if the text is damaged.
 */
export function restoreDesk(text: string): Desk {
  const read = parseTaggedJson(text) as SavedDesk;
  const saved = { ...read, options: asRecorded(read.options) };
  const { state, recording } = saved;
  try {
    const cluster = recording && replay(createCluster, saved.options, recording.inputs.map(inputIn), recording.end);
    if (cluster && (cluster.traceHash === recording?.hash || state === undefined)) return deskOf(cluster, saved.options, saved);
  } catch {
    // The inputs of another release may not run here. The stored state still has the candidate's work.
  }
  return restartDesk(saved);
}

/** Starts every process again from the stored state. */
export function restartDesk(saved: Omit<SavedDesk, 'release'>): Desk {
  const { state, dateMs, work } = saved;
  if (state === undefined) throw new Error('the text has neither inputs that run nor a state');
  const options = { ...saved.options, resume: state, calendarMs: Math.round(dateMs - state.timeUs / 1000) };
  const cluster = createCluster(options);
  const early = saved.faults.filter(({ isLate }) => isLate !== true);
  const left = applyLasting(cluster, early);
  cluster.runUntil(cluster.nowUs + RESTART_US);
  applyLasting(cluster, [...left, ...saved.faults.filter(({ isLate }) => isLate === true)]);
  const recorder = new WorkRecorder(work);
  if (work !== undefined) recorder.begin({ type: 'reload' }, cluster, options);
  return deskOf(cluster, options, saved, recorder);
}

/** Without `work`, the candidate's inputs begin with the first that no script of a task sends. */
function recorderOf(cluster: Cluster, options: ClusterOptions, work?: Recording): WorkRecorder {
  const recorder = new WorkRecorder(work, cluster);
  if (work !== undefined || options.resume !== undefined) return recorder;
  const first = cluster.inputs.findIndex(({ input }) => input.type === 'clock' || (input.type === 'api' && input.bare === true));
  recorder.begin({ type: 'start', task: 0 }, cluster, options, first < 0 ? undefined : first);
  return recorder;
}

function deskOf(
  cluster: Cluster,
  options: ClusterOptions,
  { files, history, writtenFields, work }: Pick<SavedDesk, 'files' | 'history' | 'writtenFields' | 'work'>,
  recorder = recorderOf(cluster, options, work),
): Desk {
  cluster.faults.hidesCauses = true;
  cluster.faults.hiddenUpTo = cluster.faults.records.at(-1)?.id ?? 0;
  return { cluster, options, files, history, recorder, statuses: new WrittenStatuses(cluster, () => false, writtenFields) };
}
