// What happened inside each pod, by its UID: starts, exits, probes, hooks, signals, mounts, pulls, back-off and
// Services' rules. Only observers read these records, so no decision may depend on them.
// Probes, hooks, signals and updates of volumes have no spans, so only these records tell of them.
import type { Container } from '../../api/core/pod/spec/container.ts';
import type { RestartPolicy } from '../../api/core/pod/spec/pod-spec.ts';
import { slot } from '../../base/sim/machine.ts';
import type { Micros, Sim, SpanId } from '../../base/sim/sim.ts';
import type { RunRecord } from './runtime/run-types.ts';
import type { Sample } from './samples.ts';

export type ProbeKind = 'startup' | 'readiness' | 'liveness';
export type ContainerRole = 'init' | 'sidecar' | 'main' | 'ephemeral';

/** The version of a ConfigMap or Secret that the kubelet has read. */
export interface SourceRead {
  readonly kind: 'configmap' | 'secret';
  readonly name: string;
  /** Undefined, with revision 0, if the read failed. */
  readonly uid: string | undefined;
  readonly revision: number;
  /** kubelab had made it up. */
  readonly isStandIn?: true;
}

interface Entry<Kind> {
  readonly kind: Kind;
  /** The container, or the volume of a mount. */
  readonly name: string;
  readonly atUs: Micros;
}

/** Why a container starts again. `removed`: the runtime no longer has it, as after a reboot. */
export type Restart =
  | { readonly cause: 'probe' | 'image' | 'resize' | 'sandbox' | 'removed' }
  | { readonly cause: 'exit'; readonly exitCode: number; readonly policy: RestartPolicy | 'rule' };

export interface StartRecord extends Entry<'start'> {
  readonly role: ContainerRole;
  readonly attempt: number;
  readonly image: string;
  readonly pullPolicy: Container['imagePullPolicy'];
  /** Where its variables came from. */
  readonly sources: readonly SourceRead[] | undefined;
  readonly restart: Restart | undefined;
}

export interface ExitRecord extends Entry<'exit'> {
  readonly ranUs: Micros;
  readonly exitCode: number;
  readonly reason: string;
  /** A client of the runtime had asked for the end. */
  readonly wasStopped: boolean;
  readonly memoryLimitBytes: number | undefined;
  /** From the image's definition. */
  readonly message: string | undefined;
}

/** Consecutive equal results of a probe. The record grows in place while they last. */
export interface ProbeRecord extends Entry<'probe'> {
  readonly probe: ProbeKind;
  readonly result: 'passed' | 'failed' | 'errored';
  /** This many equal results decide. 0 for errors, which never do. */
  readonly threshold: number;
  count: number;
  lastUs: Micros;
  /** The times of the newest results. */
  readonly recentUs: Micros[];
  /** What the newest failures reported. */
  readonly outputs: Sample<string>[];
  /** When they changed the probe's verdict. */
  decidedUs: Micros | undefined;
}

export interface HookRecord extends Entry<'hook'> {
  readonly hook: 'postStart' | 'preStop';
  /** Both are set once, when the kubelet stops waiting for the hook. */
  result: 'running' | 'passed' | 'failed' | 'timeout';
  tookUs: Micros;
}

interface SignalRecord extends Entry<'signal'> {
  readonly signal: 'SIGTERM' | 'SIGKILL';
  /** The time between the two. */
  readonly graceMs: number;
  /** The program does not react to SIGTERM. */
  readonly isIgnored?: boolean;
}

export interface MountRecord extends Entry<'mount'> {
  readonly result: 'mounted' | 'failed' | 'updated';
  readonly sources: readonly SourceRead[] | undefined;
  /** The pass that mounted the volume, or the watch event that led to an update. */
  readonly cause: SpanId;
}

/** The file system of the claim `name` has grown. */
interface GrowthRecord extends Entry<'growth'> {
  readonly capacity: string;
  /** The version of the claim that asked for it. */
  readonly revision: number;
}

interface BackOffRecord extends Entry<'back-off'> {
  /** For a pull, `name` is the image. */
  readonly before: 'restart' | 'pull';
  readonly delayMs: number;
  /** When the kubelet began to wait, if that was later. */
  readonly notedUs?: Micros;
}

/** `name` is the image. */
export interface PullRecord extends Entry<'pull'> {
  untilUs: Micros | undefined;
  hasFailed: boolean;
}

/**
 * From the first node whose rules send the requests of the Service `name` here, to the latest node that has stopped it.
 */
interface RouteRecord extends Entry<'route'> {
  untilUs: Micros | undefined;
}

export type RecordOf<Kind> = Extract<PodRecord, { readonly kind: Kind }>;

export type PodRecord =
  | RunRecord
  | PullRecord
  | RouteRecord
  | StartRecord
  | ExitRecord
  | ProbeRecord
  | HookRecord
  | SignalRecord
  | MountRecord
  | GrowthRecord
  | BackOffRecord;

/**
 * A lane has the records of one kind and name. Each has its own limit, so that a crash loop leaves the init containers
 * and mounts.
 */
const MAX_IN_LANE = 8;
const MAX_IN_POD = 400;
const MAX_DELETED_PODS = 50;
/** No kubelet reports the deletion of pods on a lost node. */
const MAX_PODS = 10_000;

/** Within one instant. The runtime can record an exit before the kubelet has heard of the start. */
const ORDER = {
  growth: 0,
  mount: 0,
  pull: 0,
  run: 1,
  route: 2,
  start: 1,
  probe: 2,
  hook: 2,
  signal: 3,
  exit: 4,
  'back-off': 5,
};

type Place = Pick<Sim, 'surroundings'>;

interface Book {
  readonly pods: Map<string, readonly PodRecord[]>;
  readonly deleted: Set<string>;
  readonly forgottenUs: Map<string, Micros>;
}

/** Oldest first. */
export function podRecords(place: Place, uid: string): readonly PodRecord[] {
  return (
    bookOf(place)
      .pods.get(uid)
      ?.toSorted((one, other) => one.atUs - other.atUs || ORDER[one.kind] - ORDER[other.kind]) ?? []
  );
}

/** The newest that fits. */
export function findInPod<Kind extends PodRecord['kind']>(
  place: Place,
  uid: string,
  kind: Kind,
  fits: (record: RecordOf<Kind>) => boolean,
): RecordOf<Kind> | undefined {
  return bookOf(place)
    .pods.get(uid)
    ?.findLast((record): record is RecordOf<Kind> => record.kind === kind && fits(record as RecordOf<Kind>));
}

/** Before this time, some records of the pod's containers have been dropped. */
export function forgottenUntil(place: Place, uid: string): Micros | undefined {
  return bookOf(place).forgottenUs.get(uid);
}

export function noteForgotten(place: Place, uid: string, untilUs: Micros): void {
  const { pods, forgottenUs } = bookOf(place);
  if (pods.has(uid)) forgottenUs.set(uid, Math.max(untilUs, forgottenUs.get(uid) ?? 0));
}

export function recordInPod<Added extends PodRecord>(place: Place, uid: string, record: Added): Added {
  const { pods, deleted } = bookOf(place);
  // A static pod comes back with the same UID.
  if (record.kind === 'start') deleted.delete(uid);
  const known = pods.get(uid);
  if (known === undefined) {
    if (pods.size >= MAX_PODS) forget(place, pods.keys().next().value ?? '');
    pods.set(uid, [record]);
    return record;
  }
  const lane = known.filter((other) => isSameLane(record, other));
  // Each pass during a back-off finds the same one.
  if (record.kind === 'back-off' && lane.at(-1)?.atUs === record.atUs) return record;
  const dropped = lane.length >= MAX_IN_LANE ? lane[0] : known.length >= MAX_IN_POD ? known[0] : undefined;
  if (dropped !== undefined && dropped.kind !== 'mount') {
    const { atUs } = known.find((other) => other !== dropped && isSameLane(dropped, other)) ?? dropped;
    noteForgotten(place, uid, atUs);
  }
  pods.set(uid, (dropped ? known.filter((other) => other !== dropped) : known).concat(record));
  return record;
}

/** The records stay until newer deletions replace them. */
export function recordDeletion(place: Place, uid: string): void {
  const { deleted } = bookOf(place);
  if (deleted.add(uid).size <= MAX_DELETED_PODS) return;
  const [oldest = ''] = deleted;
  forget(place, oldest);
}

function forget(place: Place, uid: string): void {
  const { pods, deleted, forgottenUs } = bookOf(place);
  for (const each of [pods, deleted, forgottenUs]) each.delete(uid);
}

function isSameLane(one: PodRecord, other: PodRecord): boolean {
  return (
    one.name === other.name &&
    (one.kind === 'probe' && other.kind === 'probe' ? one.probe === other.probe : one.kind === other.kind)
  );
}

function bookOf({ surroundings }: Place): Book {
  return slot<Book>(surroundings, 'pod records', () => ({
    pods: new Map(),
    deleted: new Set(),
    forgottenUs: new Map(),
  }));
}
