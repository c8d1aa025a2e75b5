// The facts that the kubelet records about one pass over a pod.
import type { Probe } from '../../../api/core/pod/spec/container.ts';
import type { RestartPolicy } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { ContainerRole, HookRecord, ProbeKind, Restart, SourceRead, StartRecord } from '../pod-records.ts';
import type { Eviction, PendingResize } from './refusals.ts';

export interface ContainerSummary {
  readonly name: string;
  readonly state: 'waiting' | 'created' | 'running' | 'ready' | 'exited';
  readonly reason: string;
  readonly exitCode: number;
}

/** Init containers come first. The runtime knows no phase. */
export interface PodSummary {
  readonly phase: string;
  readonly containers: readonly ContainerSummary[];
}

/** A probe has reached a threshold. */
export interface ProbeVerdict {
  /** Of the ConfigMap or Secret whose refreshed file the pod read when the result changed. */
  readonly revision: number | undefined;
  readonly name: string;
  readonly probe: ProbeKind;
  readonly spec: Probe;
  readonly hasPassed: boolean;
  /** An earlier verdict on this container was a success. */
  readonly hadPassed: boolean;
  readonly threshold: number;
  /** The start of the last failure's message, as in its event. */
  readonly output: string;
  readonly ageUs: Micros;
}

export type KillCause = 'startup' | 'liveness' | 'image' | 'resize';

/** A ConfigMap or Secret that does not exist, or the key that it lacks. */
export interface Lack extends Pick<SourceRead, 'kind' | 'name'> {
  readonly key?: string;
}

export interface StartFailure {
  readonly kind: 'failure';
  readonly name: string;
  readonly role: ContainerRole;
  readonly image: string;
  /** As in the pod's status. */
  readonly reason: string;
  readonly message: string;
  /**
   * The user that `runAsNonRoot` forbids: `runAsUser: 0`, the image's root, or a name that the kubelet cannot check.
   */
  readonly refusedUser?: 'runAsUser' | 'root' | 'name' | undefined;
  readonly lack?: Lack | undefined;
  readonly backOff?: {
    readonly delayMs: number;
    readonly leftMs: number;
    readonly maxMs: number;
    readonly restart: Restart;
  };
}

export type Plan =
  | { readonly kind: 'steady' | 'deadline' | 'no-network' | 'interrupted' | 'complete' | 'restart-all' }
  | { readonly kind: 'no-sandbox' | 'no-devices'; readonly message: string }
  | {
      readonly kind: 'unmounted';
      readonly volume: string;
      readonly message: string;
      readonly lack: Lack | undefined;
      readonly failures: number;
    }
  | {
      readonly kind: 'start';
      readonly hasNewSandbox: boolean;
      readonly attempts: readonly (StartRecord | StartFailure)[];
      readonly retryMs: number;
    };

/** In thousandths of a CPU or of a byte. 0 means none. */
export interface Resized {
  readonly name: string;
  readonly resource: 'cpu' | 'memory';
  readonly bound: 'request' | 'limit';
  readonly from: number;
  readonly to: number;
}

/** What only a few passes have. The pod's worker collects it until the pass ends. */
export interface PassNotes {
  readonly probes?: readonly ProbeVerdict[];
  readonly kills?: readonly { readonly name: string; readonly cause: KillCause }[];
  readonly hooks?: readonly HookRecord[];
  readonly resized?: readonly Resized[];
  readonly pendingResizes?: readonly PendingResize[];
  /** The ConfigMaps and Secrets that have changed since the previous attempt. */
  readonly sources?: readonly (SourceRead & { readonly wasMissing: boolean })[];
}

export interface SyncFacts {
  /** `namespace/name` */
  readonly key: string;
  /** What the runtime had. Undefined before the first sandbox. */
  readonly seen: PodSummary | undefined;
  /** Undefined if the status was up to date. */
  readonly reported: PodSummary | undefined;
  readonly plan: Plan;
  readonly notes: PassNotes | undefined;
}

export interface StopFacts {
  readonly key: string;
  /**
   * `gone`: the object was removed without waiting for the kubelet. `manifest`: the file of a static pod has changed.
   */
  readonly cause: 'deleted' | 'gone' | 'manifest' | 'evicted' | 'rejected' | 'deadline' | 'finished';
  readonly eviction: Eviction | undefined;
  readonly restartPolicy: RestartPolicy;
  readonly graceMs: number;
  readonly running: readonly string[];
  readonly hasSidecars: boolean;
  readonly hooks: readonly HookRecord[] | undefined;
  readonly reported: PodSummary | undefined;
}
