// What a candidate has for one task: a cluster, and the files and typed lines of a computer. It turns into one text,
// and back.
import { RELEASE } from '../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { applyLasting, type LastingFault, lastingFaults } from '../../cluster/faults/lasting-faults.ts';
import { withExactRelease } from '../../cluster/saved/saved-release.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import { type PackedState, packState, unpackState } from '../../cluster/saved/volumes/packed-state.ts';
import { historyLimits } from '../../cluster/time/history-limits.ts';
import type { Place } from '../../cluster/time/replay.ts';
import { tryToRepeat, wayOf } from '../../cluster/time/reopen/reopen.ts';
import { optionsToResume } from '../../cluster/time/snapshots/start-snapshot.ts';
import { finished } from '../../manifests/validation/manifest-reader.ts';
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

/** In the text. */
interface PackedDesk extends Omit<SavedDesk, 'state' | 'options'> {
  readonly state: PackedState | undefined;
  /** The volumes of `resume` are packed against those of `state`. */
  readonly options: Omit<ClusterOptions, 'resume'> & { readonly resume?: PackedState };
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
): { readonly desk: Desk; readonly problem?: string } {
  const options = {
    ...optionsOfTask(task),
    ...historyLimits(HISTORY_MEGABYTES),
    calendarMs: Math.floor(dateMs) - START_MS,
  };
  const cluster = createCluster(options);
  try {
    return {
      desk: deskOf(cluster, options, { files: startTask(task, cluster, samples), history: [], writtenFields: [] }),
    };
  } catch (error) {
    return {
      desk: deskOf(cluster, options, { files: {}, history: [], writtenFields: [] }),
      problem: (error as Error).message,
    };
  }
}

export function saveDesk({ cluster, options, files, history, statuses, recorder }: Desk): string {
  statuses.update(cluster);
  const { eventCount, nowUs, dateMs, traceHash } = cluster;
  const inputs = cluster.inputs.map(inputEntry);
  const isComplete = cluster.inputsEndUs === undefined && !inputs.includes(undefined);
  const state = cluster.save();
  const { resume, ...settings } = withExactRelease(options);
  return taggedJson({
    release: RELEASE,
    options: { ...settings, ...(resume && { resume: packState(resume, { earlier: state?.volumes ?? {} }) }) },
    dateMs,
    ...(isComplete && { recording: { inputs, end: { eventCount, atUs: nowUs }, hash: traceHash } }),
    state: state && packState(state),
    faults: lastingFaults(cluster),
    writtenFields: statuses.fieldsAt(eventCount),
    files,
    history,
    work: recorder.recording,
  } satisfies PackedDesk);
}

/**
 * Runs the saved inputs again, so that containers keep their logs and memory: exactly, or else at their times. If
 * neither leads to the stored state, as may happen after an update, every process starts again from that state. Throws
 * an error if the text is damaged.
 */
export function restoreDesk(text: string): Desk {
  const saved = unpackDesk(parseTaggedJson(text) as PackedDesk);
  const cluster = withHistory(saved);
  return cluster === undefined ? restartDesk(saved) : deskOf(cluster, saved.options, saved);
}

/** Undefined if the inputs do not lead to the stored state. */
function withHistory({ release, options, recording, state }: SavedDesk): Cluster | undefined {
  if (recording === undefined) return undefined;
  const history = { ...recording, release, options, inputs: recording.inputs.map(inputIn) };
  const { past } = finished(tryToRepeat(history));
  if (past === undefined || state === undefined) return past?.cluster;
  // The record of the work continues after as many inputs as it has seen.
  const hasAllInputs = past.cluster.inputs.length === history.inputs.length;
  return hasAllInputs && wayOf(history, past, { state }) !== undefined ? past.cluster : undefined;
}

function unpackDesk({ state: packed, options: { resume, ...options }, ...desk }: PackedDesk): SavedDesk {
  const state = packed && unpackState(packed);
  return { ...desk, state, options: { ...options, ...(resume && { resume: unpackState(resume, state?.volumes) }) } };
}

/** Starts every process again from the stored state. */
export function restartDesk(saved: Omit<SavedDesk, 'release'>): Desk {
  const { state, dateMs, work } = saved;
  if (state === undefined) throw new Error('the text has neither inputs that run nor a state');
  const options = optionsToResume(saved.options, state, dateMs);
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
  const first = cluster.inputs.findIndex(
    ({ input }) => input.type === 'clock' || (input.type === 'api' && input.bare === true),
  );
  recorder.begin({ type: 'start', task: 0 }, cluster, options, first < 0 ? undefined : first);
  return recorder;
}

function deskOf(
  cluster: Cluster,
  options: ClusterOptions,
  { files, history, writtenFields, work }: Pick<SavedDesk, 'files' | 'history' | 'writtenFields' | 'work'>,
  recorder = recorderOf(cluster, options, work),
): Desk {
  cluster.faults.hide();
  return {
    cluster,
    options,
    files,
    history,
    recorder,
    statuses: new WrittenStatuses(cluster, () => false, writtenFields),
  };
}
