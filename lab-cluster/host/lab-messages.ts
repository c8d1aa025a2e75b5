// The messages from the worker of a cluster: answers, the state of the cluster, pictures and watch events.
import type { DiagramDelta } from '../pictures/diagram-delta.ts';
import type { Traffic } from '../pictures/diagram-types.ts';
import type {
  KeyRisk,
  LessonState,
  Micros,
  PacketWalk,
  CheckProgress,
  RehearsalProgress,
  PictureDelta,
  ServerMessage,
  Sitting,
  SpanId,
  Verdicts,
  TerminalChange,
  WatchEvent,
} from '../index.ts';
import type { ReleaseChoice } from '../api/shared/releases/choice.ts';

/** Virtual seconds per real second. With 'max', the cluster runs as fast as it can. */
export type Speed = number | 'max';

export interface LabState {
  readonly phase: 'starting' | 'running' | 'failed';
  readonly paused: boolean;
  readonly speed: Speed;
  /** True if only background work is left, such as heartbeats. */
  readonly idle: boolean;
  readonly timeUs: Micros;
  /** The date in the cluster, in milliseconds since 1970. */
  readonly dateMs: number;
  readonly revision: number;
  /** The root span of the newest episode. 0 if there is none. Requests that only read begin no episode. */
  readonly newest: SpanId;
  /** Inputs that have no answer yet, for example because the cluster is paused: `POST /api/v1/…`. */
  readonly waiting: readonly string[];
  /** Why the cluster failed. Empty if it did not. */
  readonly failure: string;
  /** The progress of each part while the cluster starts. Empty after the start. */
  readonly boot: readonly { readonly part: string; readonly text: string; readonly done: boolean }[];
  /** Absent until there is a cluster. */
  readonly kubernetes?: RunningRelease;
  readonly past?: Past;
  /** The title of the change that Redo would bring back. */
  readonly redo?: string;
  /** Absent if the cluster's keys are secret. */
  readonly keyRisk?: KeyRisk;
  /** The cluster comes from a link, and has no ports. */
  readonly isIsolated?: true;
  /** The objects that get steady traffic or a load, if there are any. */
  readonly trafficTo?: readonly string[];
}

/** What the API server runs. */
export interface RunningRelease extends Pick<ReleaseChoice, 'featureGates'> {
  /** Such as `v1.36.3`. */
  readonly version: string;
  readonly minor: string;
  /** Sentences for a tooltip. */
  readonly detail: string;
}

export interface Past {
  /**
   * Grows whenever another cluster replaces the running one, as in a rewind. What observers know of the history is then
   * outdated. A saved cluster that continues with its history keeps its number.
   */
  readonly timeline: number;
  /** In the order of their instants. */
  readonly bookmarks: readonly BookmarkRow[];
  /** Up to this instant, the timeline is a repetition of a history that did not replay exactly. */
  readonly repeatedUntilUs?: Micros;
  /** The cluster has restarted from the state that was saved at this instant, so it has no trace of what came before. */
  readonly restart?: { readonly atUs: Micros; readonly reason: RestartReason };
}

/** Why a saved cluster continues without its history. */
export type RestartReason =
  /** The start did not ask for it, as after Stop Cluster or a crash. */
  | 'stopped'
  /** A hand-in replays each reload of a lesson as a restart. */
  | 'lesson'
  | 'too-long'
  | 'other-release'
  /** The user's image files have changed. */
  | 'other-images'
  /** Only a restart renews them. */
  | 'certificates'
  /** The log of inputs is missing, incomplete or damaged, or it leads to another state. */
  | 'not-replayable';

export interface BookmarkRow {
  readonly id: number;
  readonly name: string;
  readonly timeUs: Micros;
  readonly revision: number;
  /** Whether it is in the past of the running cluster. Otherwise it is on another timeline. */
  readonly isHere: boolean;
  /** For another timeline: the instant at which the cluster left it. */
  readonly leftUs?: Micros;
  /** Whether a fork has set it. */
  readonly isFork: boolean;
  /** Whether it marks where the cluster ended before it continued from its saved state. `isFork` is true, too. */
  readonly isRestart?: boolean;
  /** Whether a replay reaches it. Otherwise it has only the stored state, and every process starts again. */
  readonly isExact: boolean;
}

/** The instant that the cluster view shows. */
export type Cursor = { readonly at: 'live' } | { readonly at: 'past'; readonly timeUs: Micros };

/** A message from the worker: the answer to a request, or an event. */
export type LabMessage =
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly error: string }
  | { readonly event: 'state'; readonly state: LabState }
  | { readonly event: 'picture'; readonly delta: PictureDelta; readonly cursor: Cursor }
  | { readonly event: 'application'; readonly delta: DiagramDelta; readonly traffic: Traffic; readonly cursor: Cursor }
  | { readonly event: 'verdicts'; readonly verdicts: Verdicts }
  | {
      readonly event: 'watch';
      readonly watch: number;
      readonly frames: readonly WatchEvent[];
      readonly closed: boolean;
    }
  /** The path of the newest request that a user has sent, from a shell or from this computer. */
  | { readonly event: 'packet'; readonly walk: PacketWalk }
  /** Undefined: the lesson has ended. */
  | { readonly event: 'lesson'; readonly state: LessonState | undefined }
  /** After each change of a mock exam. `desk`: the cluster and the files of one task, for the method `startExam`. */
  | {
      readonly event: 'exam';
      readonly sitting: Sitting;
      readonly desk?: { readonly task: number; readonly text: string };
      /** The work text of a task that has just been graded. */
      readonly work?: { readonly task: number; readonly text: string };
    }
  | { readonly event: 'rehearsal'; readonly progress: RehearsalProgress }
  | { readonly event: 'check'; readonly progress: CheckProgress }
  /** The kept cluster cannot be saved, or can be saved again. */
  | { readonly event: 'saving'; readonly works: boolean; readonly text: string }
  /** The API server did not call this port of the computer, because the user has not allowed it. */
  | { readonly event: 'refusedCall'; readonly port: number }
  /** All ports of Services that this computer reaches, after a change. */
  | { readonly event: 'services'; readonly ports: readonly ServicePort[] }
  | { readonly event: 'terminal'; readonly terminal: number; readonly change: TerminalChange }
  | { readonly event: 'session'; readonly session: number; readonly change: SessionChange };

/** A port of a Service, and how programs on this computer reach it. */
export interface ServicePort {
  /** `namespace/name` */
  readonly service: string;
  readonly port: number;
  /** The address in the simulated network: `198.51.100.1:80`. No packet to it ever leaves this computer. */
  readonly address: string;
  /**
   * `http://127.0.0.1:8080`, or `127.0.0.1:5432` if the port is not for HTTP. Empty until the user opens the Service.
   */
  readonly local: string;
}

/** What happens in a session that the method `openSession` or `openLog` has opened. */
export type SessionChange =
  /** The API server's answer. The session is open if the code is 101, or 200 for a log. */
  | { readonly type: 'opened'; readonly code: number; readonly problem?: string }
  | ServerMessage
  | { readonly type: 'log'; readonly text: string }
  | { readonly type: 'closed' };
