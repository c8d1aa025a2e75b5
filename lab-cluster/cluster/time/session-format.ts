// The content of a session file: the stored state, the options and inputs that led to it, and the release that wrote
// it. Every later release must read this format. It is all plain data: nothing in it names a file, an address or code
// of the computer that opens it.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { REGISTRY } from '../../components/apiserver/storage/registry-key.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { PacketOrder } from '../../components/network/packet-walk-types.ts';
import type { Cluster, ClusterOptions, Input, LoggedInput } from '../cluster-types.ts';
import { packetAction } from '../inputs/packet-action.ts';
import { trafficAction } from '../traffic/traffic-action.ts';
import type { TrafficOrder } from '../traffic/traffic-types.ts';
import type { Place } from './replay.ts';
import { migrateFileMark } from '../../migrations/file-mark.ts';
import { savedRelease, withExactRelease } from '../saved/saved-release.ts';
import type { SavedState } from '../saved/saved-state.ts';
import { type PackedState, packState, unpackState, VolumesTooLarge } from '../saved/volumes/packed-state.ts';
import { migrateSession } from '../../migrations/session-formats.ts';
import { parseTaggedJson, taggedJson } from './session-json.ts';
import { MAX_SESSION_BYTES } from './session-limits.ts';
import { RELEASE } from '../../base/release.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { SavedFault } from '../faults/saved-faults.ts';
import { type Snapshot, takeSnapshot } from './snapshots/snapshot.ts';
import { changesFrom, type StateChanges, withChanges } from './snapshots/state-changes.ts';

/** `migrations/session-formats.ts` says how the earlier ones differ. */
const FORMAT = 4;
/** A cluster has up to 100, and more only by renaming automatic ones. */
const MAX_BOOKMARKS = 200;
/** One for each node of the largest cluster. */
const MAX_FAULTS = 5000;
/** About 270 years. Later instants would not be exact numbers for long. */
const LATEST_US = 2 ** 53 - 2 ** 49;
/** The year 9000. */
const LATEST_DATE_MS = 221_845_392_000_000;

const TOO_LARGE = `the cluster is too large for a session file, which holds ${MAX_SESSION_BYTES >> 20} MiB`;

/** These options belong to the program that runs the cluster. They do not change its history. */
export type HostOptions = Pick<ClusterOptions, 'inputLimit' | 'archiveBytes' | 'traceLimit' | 'processes'>;

export interface SessionBookmark {
  readonly name: string;
  readonly timeUs: Micros;
  readonly revision: number;
  /** How many of the inputs came before it. Absent if it is in another timeline. */
  readonly inputs?: number;
  /** Absent: after all events of the instant. */
  readonly eventCount?: number;
  /** Absent before format 3. */
  readonly snapshot?: Snapshot | undefined;
}

export interface Recording {
  /** Absent if the cluster began empty. */
  readonly start?: SavedState;
  readonly inputs: readonly LoggedInput[];
  readonly end: Place;
  readonly hash: string;
}

export interface SessionFile extends Snapshot {
  readonly release: string;
  /** Not checked yet. */
  readonly options: Readonly<Record<string, unknown>>;
  readonly bookmarks: readonly SessionBookmark[];
  /** A text says why there is none. */
  readonly recording: Recording | string;
}

export interface WrittenSession {
  readonly text: string;
  readonly hash: string;
  readonly inputs: number;
  readonly secrets: number;
  /** Why the file has only the stored state. Absent if it has the inputs, too. */
  readonly whyNoInputs?: string;
  /** The names of the bookmarks that the file lacks. Absent if there are none. */
  readonly leftOut?: readonly string[];
}

export function hostOptionsOf({ inputLimit, archiveBytes, traceLimit, processes }: ClusterOptions): HostOptions {
  return Object.fromEntries(
    Object.entries({ inputLimit, archiveBytes, traceLimit, processes }).filter(([, value]) => value !== undefined),
  );
}

/** The options that a replay needs besides the state from which the cluster began. */
export function historyOptionsOf(options: ClusterOptions): ClusterOptions {
  const { resume: _, ...all } = withExactRelease(options);
  const own = hostOptionsOf(all);
  return Object.fromEntries(Object.entries(all).filter(([name]) => !(name in own)));
}

export function writeSession(
  cluster: Cluster,
  all: ClusterOptions,
  bookmarks: readonly SessionBookmark[],
): WrittenSession {
  const snapshot = takeSnapshot(cluster);
  if (snapshot === undefined) throw new Error('the cluster has not started yet: there is nothing to save');
  const head = {
    kubelab: 'session',
    format: FORMAT,
    release: RELEASE,
    options: historyOptionsOf(all),
    ...snapshot,
    state: packedToFit(snapshot.state),
  };
  const facts = { hash: cluster.traceHash, secrets: cluster.parts.store.listAt('secrets').length };
  const inputs = cluster.inputs.map(inputEntry);
  const whole = { inputs, end: { eventCount: cluster.eventCount, atUs: cluster.nowUs }, hash: facts.hash };
  let recordings = [whole, 'the inputs take too much room'];
  if (cluster.inputsEndUs !== undefined) recordings = ['the log of inputs was full'];
  else if (inputs.includes(undefined)) recordings = ['one of the inputs is code, which no file can hold'];
  // The bookmark of a cluster that ran before this one would publish its Secrets.
  const own = bookmarks.filter(
    (each) => each.inputs !== undefined || (each.snapshot && identityOf(each.snapshot) === identityOf(snapshot)),
  );
  for (const kept of [own.slice(0, MAX_BOOKMARKS), []]) {
    const leftOut = bookmarks.filter((each) => !kept.includes(each)).map(({ name }) => name);
    for (const recording of recordings) {
      const text = textWithinLimit(() => {
        const start =
          typeof recording !== 'string' && all.resume && packState(all.resume, { earlier: snapshot.state.volumes });
        return {
          ...head,
          recording: start ? { start, ...whole } : recording,
          bookmarks: bookmarkEntries(snapshot.state, kept),
        };
      });
      const history = typeof recording === 'string' ? { inputs: 0, whyNoInputs: recording } : { inputs: inputs.length };
      if (text !== undefined) return { ...facts, text, ...history, ...(leftOut.length > 0 && { leftOut }) };
    }
  }
  throw new Error(TOO_LARGE);
}

function packedToFit(state: SavedState): PackedState {
  try {
    return packState(state, { maxCharacters: MAX_SESSION_BYTES });
  } catch (error) {
    throw error instanceof VolumesTooLarge ? new Error(`${TOO_LARGE}: ${error.message}`) : error;
  }
}

/** Clusters with the same seed have the same uids, so the date counts too. */
function identityOf({ state }: Snapshot): string {
  const system = state.etcd.keys.find(({ key }) => key === '/registry/namespaces/kube-system')?.value as
    | Partial<KubeObject>
    | undefined;
  return `${system?.metadata?.uid} ${system?.metadata?.creationTimestamp}`;
}

/** Each state is written as its changes from the one before, and the first from `final`. */
function bookmarkEntries(final: SavedState, bookmarks: readonly SessionBookmark[]): readonly unknown[] {
  // A cluster that has opened its own file has each bookmark twice.
  const distinct = new Map(bookmarks.map((each) => [`${each.timeUs} ${each.revision} ${each.name}`, each]));
  let base = final;
  return [...distinct.values()].map(({ snapshot, ...bookmark }) => {
    if (snapshot === undefined) return bookmark;
    const state = packState(changesFrom(base, snapshot.state), { earlier: base.volumes });
    base = snapshot.state;
    return { ...bookmark, snapshot: { ...snapshot, state } };
  });
}

function textWithinLimit(content: () => unknown): string | undefined {
  try {
    const text = taggedJson(content());
    return fits(text) ? text : undefined;
  } catch (error) {
    // A RangeError says that the text is longer than a string can be.
    if (error instanceof RangeError || error instanceof VolumesTooLarge) return undefined;
    throw error;
  }
}

/** Characters outside ASCII take up to three bytes each. */
function fits(text: string): boolean {
  if (text.length * 3 <= MAX_SESSION_BYTES) return true;
  let bytes = text.length;
  for (let at = 0; at < text.length; at++) if (text.charCodeAt(at) > 127) bytes += 2;
  return bytes <= MAX_SESSION_BYTES;
}

/** An input as plain data. Undefined if it is code. */
export function inputEntry({ eventCount, atUs, input }: LoggedInput): readonly unknown[] | undefined {
  if (input.type !== 'action') return [eventCount, atUs, input];
  if (input.traffic !== undefined) return [eventCount, atUs, { type: 'traffic', order: input.traffic }];
  return input.packet && [eventCount, atUs, { type: 'packet', order: input.packet }];
}

/** Throws an error with a sentence for users. */
export function readSession(text: string): SessionFile {
  const file = parse(text);
  if (!isPlainObject(file) || file['kubelab'] !== 'session') throw new Error('it is not a kubelab session file');
  const { format, release, options, recording } = file;
  need(typeof release === 'string' && /^[\w.+-]{1,40}$/.test(release), 'release', 'a version');
  need(isWhole(format), 'format', 'a whole number');
  if (format < 1 || format > FORMAT)
    throw new Error(
      `kubelab ${release} wrote it in format ${format}, and this release reads formats 1 to ${FORMAT}: install a newer one`,
    );
  need(isPlainObject(options), 'options', 'a map');
  const migrated = migrateSession(file, format);
  const snapshot = snapshotIn(migrated, '');
  const bookmarks = bookmarksIn(migrated['bookmarks'] ?? [], 'bookmarks', snapshot.state);
  const head = { release, options, ...snapshot, bookmarks };
  try {
    return {
      ...head,
      recording: typeof recording === 'string' ? oneLine(recording) : recordingIn(recording, snapshot.state),
    };
  } catch (error) {
    if (release === RELEASE) throw error;
    return { ...head, recording: otherReleaseReason(release) };
  }
}

/** Continues "because", for a history that does not replay in this release. */
export function otherReleaseReason(release: string): string {
  return `kubelab ${release} wrote it, and this is ${RELEASE}`;
}

function parse(text: string): unknown {
  try {
    return parseTaggedJson(text);
  } catch {
    throw new Error(
      text.startsWith('{"kubelab":"session"')
        ? 'it is damaged: its JSON is not valid'
        : 'it is not a kubelab session file',
    );
  }
}

function recordingIn(recording: unknown, final: SavedState): Recording {
  need(isPlainObject(recording), 'recording', 'a map or a text');
  const { start, inputs, end, hash } = recording;
  need(typeof hash === 'string' && /^[0-9a-f]{16}$/.test(hash), 'recording.hash', '16 hex digits');
  need(
    isPlainObject(end) && isWhole(end['eventCount']) && isInstant(end['atUs']),
    'recording.end',
    'a number of events with an instant',
  );
  need(Array.isArray(inputs), 'recording.inputs', 'a list');
  return {
    ...(start !== undefined && { start: stateIn(start, 'recording.start', final) }),
    inputs: inputs.map(inputIn),
    end: { eventCount: end['eventCount'], atUs: end['atUs'] },
    hash,
  };
}

export function inputIn(entry: unknown, index: number): LoggedInput {
  const [eventCount, atUs, input] = Array.isArray(entry) ? (entry as unknown[]) : [];
  const isInput = isPlainObject(input) && typeof input['type'] === 'string' && input['type'] !== 'action';
  need(
    isWhole(eventCount) && isInstant(atUs) && isInput,
    `recording.inputs[${index}]`,
    'a number of events, an instant and an input',
  );
  if (input['type'] !== 'packet' && input['type'] !== 'traffic')
    return { eventCount, atUs, input: migrateFileMark(input) as Input };
  need(isPlainObject(input['order']), `recording.inputs[${index}].order`, 'a map');
  const order: unknown = input['order'];
  return {
    eventCount,
    atUs,
    input: input['type'] === 'packet' ? packetAction(order as PacketOrder) : trafficAction(order as TrafficOrder),
  };
}

function bookmarksIn(entries: unknown, path: string, final: SavedState): readonly SessionBookmark[] {
  need(
    Array.isArray(entries) && entries.length <= MAX_BOOKMARKS && entries.every(isBookmark),
    path,
    `a list of at most ${MAX_BOOKMARKS} bookmarks`,
  );
  let base = final;
  return entries.map(({ snapshot: entry, ...bookmark }, index) => {
    const name = oneLine(bookmark.name);
    if (entry === undefined) return { ...bookmark, name };
    const field = `${path}[${index}].snapshot`;
    need(isPlainObject(entry), field, 'a map');
    const snapshot = snapshotIn(entry, `${field}.`, base);
    const changes = snapshot.state as StateChanges;
    need(
      isTextList(changes.absentKeys) && isTextList(changes.absentFiles),
      `${field}.state`,
      'a map with absentKeys and absentFiles',
    );
    base = withChanges(base, changes);
    checkState(base, `${field}.state`);
    return { ...bookmark, name, snapshot: { ...snapshot, state: base } };
  });
}

/** `prefix` comes before the name of a wrong field. */
export function snapshotIn(
  { state, dateMs, faults }: Readonly<Record<string, unknown>>,
  prefix: string,
  earlier?: SavedState,
): Snapshot {
  need(typeof dateMs === 'number' && dateMs >= 0 && dateMs <= LATEST_DATE_MS, `${prefix}dateMs`, 'a date');
  const active = faults === undefined ? undefined : faultsIn(faults, `${prefix}faults`);
  return { dateMs, state: stateIn(state, `${prefix}state`, earlier), faults: active };
}

export function faultsIn(faults: unknown, path: string): readonly SavedFault[] {
  need(Array.isArray(faults) && faults.length <= MAX_FAULTS, path, `a list of at most ${MAX_FAULTS}`);
  return faults.map((entry: unknown, index) => {
    const { fault, target = '', title, parameters = {}, memory = [] } = isPlainObject(entry) ? entry : {};
    const hasTexts =
      isPlainObject(parameters) && isTextList([fault, target, ...Object.values(parameters)]) && isTextList(memory);
    need(
      hasTexts && typeof title === 'string',
      `${path}[${index}]`,
      'a fault whose name, target, title and parameters are texts',
    );
    return { ...(entry as SavedFault), title: oneLine(title) };
  });
}

function isTextList(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

function isBookmark(value: unknown): value is SessionBookmark {
  if (!isPlainObject(value)) return false;
  const { name, timeUs, revision, inputs = 0, eventCount = 0 } = value;
  return typeof name === 'string' && isInstant(timeUs) && [revision, inputs, eventCount].every(isWhole);
}

/** `earlier`: the state whose volumes those of this one were packed against. */
export function stateIn(state: unknown, path: string, earlier?: SavedState): SavedState {
  checkState(state, path);
  const { volumes = [], lostFiles = [] } = state;
  need(Array.isArray(volumes), `${path}.volumes`, 'a list');
  need(lostFiles === 'unknown' || isTextList(lostFiles), `${path}.lostFiles`, 'a list of names');
  const names = lostFiles.length > 0 && lostFiles !== 'unknown' && { lostFiles: lostFiles.map(oneLine) };
  return unpackState({ ...(state as unknown as PackedState), ...names }, earlier?.volumes);
}

/** Checks all but the volumes. */
function checkState(state: unknown, path: string): asserts state is Readonly<Record<string, unknown>> {
  need(isPlainObject(state), path, 'a map');
  const { timeUs, starts, etcd, files } = state;
  need(isInstant(timeUs), `${path}.timeUs`, 'an instant');
  need(isWhole(starts), `${path}.starts`, 'a whole number');
  need(
    isPlainObject(files) && Object.values(files).every((text) => typeof text === 'string'),
    `${path}.files`,
    'a map of texts',
  );
  need(isPlainObject(etcd), `${path}.etcd`, 'a map');
  const { revision, term, index, leases, keys, history } = etcd;
  need(isWhole(revision) && isWhole(term) && isWhole(index), `${path}.etcd`, 'a map with revision, term and index');
  need(isPlainObject(leases) && Array.isArray(leases['leases']), `${path}.etcd.leases`, 'a map with a list of leases');
  need(Array.isArray(keys), `${path}.etcd.keys`, 'a list');
  const wrong = keys.findIndex((key) => !isKey(key, revision));
  need(wrong < 0, `${path}.etcd.keys[${wrong}]`, 'a key with its value and revisions');
  need(
    history === undefined || isHistory(history, revision),
    `${path}.etcd.history`,
    'a compaction with the versions since then',
  );
  const release = savedRelease(state as unknown as SavedState);
  if (typeof release === 'string')
    throw new Error(`this version of kubelab does not simulate ${release}: install a newer one`);
}

function isHistory(history: unknown, newest: number): boolean {
  if (!isPlainObject(history)) return false;
  const { compactRevision, compactUs, alarms, peakBytes = 0, versions } = history;
  if (!isWhole(compactRevision) || !isInstant(compactUs) || !isWhole(peakBytes)) return false;
  if (!Array.isArray(alarms) || !alarms.every(isPlainObject) || !Array.isArray(versions)) return false;
  let revision = Math.max(1, compactRevision);
  const follows = (entry: unknown): boolean => {
    // A deletion has no value.
    if (!isPlainObject(entry) || !isKey(entry['version'] === 0 ? { ...entry, value: '' } : entry, revision + 1))
      return false;
    const modRevision = entry['modRevision'] as number;
    if (modRevision <= compactRevision) return true;
    if (modRevision < revision || !isInstant(entry['timeUs'])) return false;
    revision = modRevision;
    return true;
  };
  return versions.every(follows) && revision === newest;
}

function isKey(entry: unknown, newest: number): boolean {
  if (!isPlainObject(entry)) return false;
  const { key, value, createRevision, modRevision, version: count } = entry;
  if (
    typeof key !== 'string' ||
    !isWhole(createRevision) ||
    !isWhole(count) ||
    !isWhole(modRevision) ||
    modRevision > newest
  )
    return false;
  if (!key.startsWith(REGISTRY) || !isPlainObject(value) || !('kind' in value))
    return value !== undefined && value !== null;
  return isPlainObject(value['metadata']);
}

function isWhole(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isInstant(value: unknown): value is Micros {
  return typeof value === 'number' && value >= 0 && value <= LATEST_US;
}

/** Texts of the file are printed in terminals. */
export function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Bidi_Control}]/gu, ' ').slice(0, 200);
}

function need(holds: boolean, field: string, words: string): asserts holds {
  if (!holds) throw new Error(`it is damaged: ${field} must be ${words}`);
}
