// What the editor saves with a cluster besides its state: options, date, faults, looks, a lesson's progress and private
// data. It is one of the state's texts. Reading takes it out of the state, so that it reaches no session file and no
// link.
import type { Look } from '../pictures/diagram-types.ts';
import type { Cluster, ClusterOptions, LastingFault, Progress, SavedAttempts, SavedState } from '../index.ts';
import { lastingFaults, savedRelease, withExactRelease } from '../index.ts';
import type { SavedDisk } from '../features/computer/saved-disk.ts';
import type { LessonRecording } from '../features/hand-in/record/lesson-recorder.ts';
import type { Speed } from './lab-messages.ts';
import { lookList } from './methods/checks.ts';
import { type LabOptions, params } from './methods/start-options.ts';
import type { SavedCredentials } from './real-browsers/browser-credentials.ts';
import { savedFaults } from '../cluster/faults/saved-faults.ts';
import type { Snapshot } from '../cluster/time/snapshots/snapshot.ts';

const NOTES = 'editor';
const VERSION = 1;
/** Simplified: with more workloads, the oldest ones get new looks after a restart. */
const MAX_LOOKS = 1000;
/** These options come from the window that starts the cluster. All others belong to the cluster. */
const OF_THE_WINDOW: ReadonlySet<string> = new Set([
  'images',
  'speed',
  'paused',
  'timeOfDay',
  'calendarMs',
  'historyMegabytes',
]);

/** What belongs to the user's work with a cluster. Earlier releases saved none of it. */
export interface UserNotes {
  /** `setting`: the speed that the window asked for. If that has changed since, it counts more. */
  readonly pace?: { readonly speed: Speed; readonly paused: boolean; readonly setting: Speed };
  readonly computers?: readonly (readonly [string, SavedDisk])[];
  readonly ports?: readonly (readonly [string, number])[];
  readonly openedServices?: readonly string[];
  readonly credentials?: SavedCredentials;
  /** What the learner has done in the lesson, for a hand-in. */
  readonly work?: LessonRecording | undefined;
  /** The lists of the method `memo`. */
  readonly memos?: readonly (readonly [string, readonly unknown[]])[];
}

interface Notes extends UserNotes {
  readonly version: number;
  readonly options: LabOptions;
  /** The date at virtual instant 0, with all steps by which the date was set forward. */
  readonly calendarMs: number;
  /** What a reload applies. */
  readonly faults: readonly LastingFault[];
  /** With these, the state is a snapshot. */
  readonly activeFaults?: Snapshot['faults'];
  readonly lesson?: SavedAttempts;
  /** The colours and symbols of workloads. */
  readonly looks?: readonly (readonly [string, Look])[];
}

/** A saved state with its notes read. */
export interface NotedState extends Omit<Notes, 'version'> {
  readonly state: SavedState;
}

export function withNotes(
  state: SavedState,
  cluster: Cluster,
  options: ClusterOptions,
  progress: Progress | undefined,
  user: UserNotes,
): SavedState {
  const notes: Notes = {
    version: VERSION,
    options: ownOptions(options, state),
    calendarMs: Math.round(cluster.dateMs - cluster.nowUs / 1000),
    faults: lastingFaults(cluster),
    activeFaults: savedFaults(cluster),
    looks: [...cluster.diagrams.looks.all].slice(-MAX_LOOKS),
    ...(progress !== undefined && { lesson: progress.save() }),
    ...user,
  };
  return { ...state, files: { ...state.files, [NOTES]: JSON.stringify(notes) } };
}

/** For the stored state of a bookmark. */
export function withOptions(
  { state, faults }: Omit<Snapshot, 'dateMs'>,
  options: ClusterOptions | LabOptions,
): SavedState {
  const notes: Notes = {
    version: VERSION,
    options: ownOptions(options, state),
    calendarMs: 0,
    faults: [],
    activeFaults: faults,
  };
  return { ...state, files: { ...state.files, [NOTES]: JSON.stringify(notes) } };
}

/** The options of the running cluster, with those that belong to the cluster replaced by the kept ones. */
export function withOptionsOf(kept: NotedState, running: ClusterOptions): ClusterOptions {
  const others = Object.entries(running).filter(([name]) => !isOwn(name));
  return Object.fromEntries([...others, ...Object.entries(kept.options)]);
}

/** They name the release of the state, whichever one the given options ask for. */
function ownOptions(options: ClusterOptions | LabOptions, resume: SavedState): LabOptions {
  return Object.fromEntries(
    Object.entries(withExactRelease({ ...(options as ClusterOptions), resume })).filter(([name]) => isOwn(name)),
  );
}

function isOwn(option: string): boolean {
  return Object.hasOwn(params, option) && !OF_THE_WINDOW.has(option);
}

/**
 * Returns a text that names the unknown part if a newer release wrote the notes. `options` are for a state without
 * notes.
 */
export function readNotes(state: SavedState, options: LabOptions): NotedState | string {
  const { [NOTES]: text, ...files } = state.files;
  const { version, ...notes } =
    text === undefined ? { version: VERSION, options, calendarMs: 0, faults: [] } : (JSON.parse(text) as Notes);
  if (version !== VERSION) return `notes of version ${version}`;
  const release = savedRelease(state);
  if (typeof release === 'string') return release;
  const checks = new Map(Object.entries(params));
  const unknown = Object.entries(notes.options).find(([name, value]) => checks.get(name)?.holds(value) !== true);
  if (unknown !== undefined) return `option ${unknown[0]}: ${JSON.stringify(unknown[1])}`;
  return { ...notes, options: ownOptions(notes.options, state), state: { ...state, files } };
}

/** Looks that this release cannot read are chosen again. */
export function keptLooks({ looks }: NotedState): NonNullable<Notes['looks']> {
  return looks !== undefined && lookList.holds(looks) ? looks : [];
}

/** The options that continue a kept cluster in a window that has the options `wanted`. */
export function optionsToContinue({ options, calendarMs, pace }: NotedState, wanted: LabOptions): LabOptions {
  return {
    ...Object.fromEntries(Object.entries(wanted).filter(([name]) => OF_THE_WINDOW.has(name))),
    ...options,
    calendarMs,
    ...(pace?.paused === true && { paused: wanted.paused ?? true }),
    ...(pace?.setting === (wanted.speed ?? 1) && { speed: pace.speed }),
  };
}
