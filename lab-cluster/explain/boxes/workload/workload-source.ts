// What the box of a workload is read from: the stored versions of its objects, the log of requests, and the judge.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { SpanId } from '../../../base/sim/sim.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { Look } from '../../../pictures/diagram-types.ts';
import type { Why } from '../../judge/why-types.ts';

/** One object, from its creation to its removal. */
export interface Lifetime<T extends KubeObject = KubeObject> {
  /** Oldest first, and never empty. */
  readonly versions: readonly { readonly timeUs: number; readonly value: T; readonly span: SpanId }[];
  readonly last: T;
  readonly createdUs: number;
  /** Infinite while it exists. */
  readonly goneUs: number;
}

/** Objects and answers are those of `atUs`. Lifetimes and requests go on until `nowUs`. */
export interface WorkloadSource<T extends KubeObject = KubeObject> {
  readonly atUs: number;
  readonly nowUs: number;
  /** The scale of the lanes. Without it, the reader fits one to the incident. */
  readonly window?: TimeWindow | undefined;
  /** Before this, the archive has only some versions. */
  readonly completeFromUs: number;
  /** `plural/namespace/name`. */
  readonly object: string;
  readonly workload: T;
  readonly life: Lifetime<T>;
  readonly look: Look | undefined;
  readonly calendar: Calendar;
  readonly release: Release;
  /** In the workload's namespace, or in none. */
  list<Each extends KubeObject>(plural: string, timeUs?: number): readonly Each[];
  /** Oldest first, also of deleted objects. */
  lifetimes<Each extends KubeObject>(plural: string, isWanted: (version: Each) => boolean): readonly Lifetime<Each>[];
  why(object: string): Why | undefined;
  isUsersWrite(commit: SpanId): boolean;
  /** Whether steady traffic goes to the object in the present. */
  hasTraffic(object: string): boolean;
  /** What the reader finds in the requests since the workload's creation, oldest first. */
  readRequests(reader: RequestReader): readonly FoundRequest[];
  /** `namespace/name` of the Service for which a request was meant, if it reached no pod of any. */
  missedService(request: LoggedRequest): string | undefined;
  /** Without the values of Secrets. Not for our own sentences, which it would garble. */
  masked(text: string): string;
}

export interface FoundRequest {
  readonly atUs: number;
  readonly hasFailed: boolean;
  readonly isRefused: boolean;
  /** Undefined if it reached no pod. */
  readonly podUid: string | undefined;
}

export interface RequestReader {
  /** All that `read` depends on. While this stays the same, a request that hasn't changed is not read again. */
  readonly basis: string;
  /** `later`: the answer depends on the time, so the next reading must ask again. */
  readonly read: (request: LoggedRequest) => FoundRequest | 'later' | undefined;
}

export interface TimeWindow {
  readonly fromUs: number;
  readonly toUs: number;
}

/** Of a deleted object, its last version. */
export function versionAt<T extends KubeObject>({ versions }: Lifetime<T>, atUs: number): T | undefined {
  return versions.findLast(({ timeUs }) => timeUs <= atUs)?.value;
}

/** The versions that changed the spec, with the first one. */
export function specVersions<T extends KubeObject>({ versions }: Lifetime<T>): Lifetime<T>['versions'] {
  return versions.filter(
    ({ value }, index) => index === 0 || value.metadata.generation !== versions[index - 1]?.value.metadata.generation,
  );
}

/** Those that begin in the window, and the one that holds at its start. */
export function inWindow<Each extends { readonly atUs: number }>(
  steps: readonly Each[],
  { fromUs, toUs }: TimeWindow,
): readonly Each[] {
  return steps
    .filter(({ atUs }, index) => atUs <= toUs && (steps[index + 1]?.atUs ?? Infinity) > fromUs)
    .map((step) => (step.atUs < fromUs ? { ...step, atUs: fromUs } : step));
}
