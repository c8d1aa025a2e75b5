// The interface of a simulated cluster: functions that run it, apply inputs and read its state. cluster.ts creates one.
import type { ProblemReport } from './observe/problem-report.ts';
import type { GateSwitches } from '../api/shared/releases/release.ts';
import type { KubeObject } from '../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse, StreamFrame } from '../api/shared/requests/request.ts';
import type { ClientMessage, ServerMessage } from '../api/shared/requests/session.ts';
import type { AuditEvent } from '../components/apiserver/audit/audit-record.ts';
import type { ParkedPod } from '../components/client/parked-pods.ts';
import type { CallEvent } from '../components/etcd-api/call-types.ts';
import type { EtcdInput } from './inputs/etcd-calls.ts';
import type { RegistryChange } from '../components/node/images/built/image-registry.ts';
import type { ImageCatalogue } from '../components/node/images/image-catalogue.ts';
import type { ImageDefinition } from '../components/node/images/image-definition.ts';
import type { NodeSize } from '../components/node/node-size.ts';
import type { RuntimeName } from '../components/node/runtime/products/registry.ts';
import type { ContainerProcesses } from '../components/node/runtime/container-processes.ts';
import type { Context, Micros, NetFault, Sim, SpanId } from '../base/sim/sim.ts';
import type { Timing } from '../base/sim/timing.ts';
import type {
  ActionRow,
  ClusterPicture,
  Episode,
  Explanation,
  SpanRow,
  Verdicts,
} from '../explain/view-model/picture-types.ts';
import type { PacketOrder, PacketWalk } from '../components/network/packet-walk-types.ts';
import type { FaultBoard, FaultInput } from './faults/board.ts';
import type { ChosenParts } from './wiring/chosen-parts.ts';
import type { ClusterKeys, KeyRisk } from './wiring/cluster-keys.ts';
import type { ComputerCalls, ReplyInput } from './inputs/computer-calls.ts';
import type { ControlPlaneChange } from './wiring/control-plane-changes.ts';
import type { WhySource } from '../explain/judge/question.ts';
import type { Why } from '../explain/judge/why.ts';
import type { DiagramObserver } from './observe/observe-diagram.ts';
import type { ApplicationObserver } from './observe/observe-application.ts';
import type { DryRun } from '../components/apiserver/frozen-write.ts';
import type { StoredChange, StoreObserver } from './observe/observe-store.ts';
import type { OwnWork } from './observe/own-work.ts';
import type { KubectlProcess } from './inputs/kubectl-process.ts';
import type { NetworkSources } from './wiring/cluster-network.ts';
import type { Login } from './inputs/logins.ts';
import type { Extent, SavedState } from './saved/saved-state.ts';
import type { TrafficOrder } from './traffic/traffic-types.ts';
import type { AnyVisit } from './inputs/visits.ts';
import type { WorkerChange } from './wiring/worker-changes.ts';
import type { LocalCluster } from './presets/local-cluster.ts';
import type { UserAction } from '../explain/view-model/user-action.ts';
import type { ActionNote, EpisodeList } from './inputs/episode-list.ts';

export interface ClusterOptions extends ClusterKeys, NodeSize {
  /** The release that is installed, such as `1.36`. Default: 1.34.9. A saved cluster keeps its own, and its gates. */
  readonly kubernetes?: string;
  /** Gates that all components switch, as with their flag --feature-gates. */
  readonly featureGates?: GateSwitches;
  /** Seed of all random numbers. Default 1. */
  readonly seed?: number;
  /** The date at virtual instant 0, in milliseconds since 1970. Default: 1 January 2026. */
  readonly calendarMs?: number;
  /** Number of worker nodes. Default 3. */
  readonly workers?: number;
  /** Default: unknown programs start within a second, and rules and load balancers follow at once. */
  readonly timing?: Timing;
  /** The name of a preset in `cluster/presets/`. Default: `managed`. */
  readonly preset?: string;
  /** A cluster of minikube or kind. It overrides the preset, the numbers of machines, their size and the runtime. */
  readonly local?: LocalCluster;
  /** The number of etcd members on machines of their own: 1, 3 or 5. Default: as the preset says. */
  readonly etcdMembers?: number;
  /**
   * The size above which etcd raises the alarm NOSPACE, unless a static pod has --quota-backend-bytes. Default: 2 GiB.
   */
  readonly etcdQuotaBytes?: number;
  /** The API server rejects more pods than this, to protect the computer's memory. Default 40,000. */
  readonly podLimit?: number;
  /** The container runtime of the workers. Default: containerd. */
  readonly runtime?: RuntimeName;
  /**
   * The autoscaler may add worker nodes up to this number, and remove them again. Without it, the cluster keeps its
   * size. Only a cluster with a cloud provider has an autoscaler.
   */
  readonly maxWorkers?: number;
  /**
   * Runs a second controller manager and scheduler on a machine of their own. They stand by until the first ones end.
   */
  readonly standby?: boolean;
  /**
   * Whether the cluster has the add-ons in kube-system: CoreDNS, kube-proxy and the metrics server. Default true.
   * Without them names do not resolve, there are no metrics, and kube-proxy is a process of each machine. For tests of
   * other parts.
   */
  readonly addons?: boolean;
  /** Replaces the control plane of the preset `managed`. The cluster then has no cloud provider and no add-ons. */
  readonly chosenParts?: ChosenParts;
  /** The most spans that the trace keeps. */
  readonly traceLimit?: number;
  /**
   * How often the API server compacts etcd, as with --etcd-compaction-interval. Compaction removes versions that were
   * replaced longer ago than this. Default 0: never, so that tests can look at every earlier instant without an
   * archive.
   */
  readonly compactionIntervalMs?: number;
  /** False turns that compaction off, for a lesson in which the learner reads old revisions. */
  readonly compaction?: boolean;
  /**
   * How many revisions etcd keeps before it compacts by itself, as with --auto-compaction-retention. Default 200,000.
   */
  readonly etcdHistoryLimit?: number;
  /**
   * The memory for old revisions that observers can read after etcd has compacted them. Default: there is no such
   * archive.
   */
  readonly archiveBytes?: number;
  /** `eventCount` begins here. A restored cluster counts on from the one that it replaces. */
  readonly eventsBefore?: number;
  /** How many inputs are kept for a rewind. Default: all. */
  readonly inputLimit?: InputLimit;
  /**
   * PEM certificate of the authority that signed the API server's certificate, if the cluster is served over TLS.
   * Clients in the cluster get it in `ca.crt`. Default: the authority that signs CertificateSigningRequests.
   */
  readonly rootCertificate?: string;
  /** Container images that the user described, in addition to the built-in ones. */
  readonly images?: readonly ImageDefinition[];
  /** What runs in the containers of a machine, if not the programs that the images describe. For tests of sessions. */
  readonly processes?: (sim: Sim) => ContainerProcesses;
  /** Up to this instant, the history is a repetition of one that another build recorded. Only screens read this. */
  readonly repeatedUntilUs?: Micros;
  /** A saved cluster to continue. Without it, the cluster starts empty. */
  readonly resume?: SavedState;
  /** Pods of `resume` that the cluster keeps without running them. Only for the copies of What if. */
  readonly parkedPods?: readonly ParkedPod[];
}

/**
 * An action from outside the cluster. Inputs are logged with their place in history, so that the same history can be
 * run again.
 */
export type Input =
  /**
   * `bare`: the request is sent as it is. Otherwise a request without credentials is sent as the cluster's
   * administrator.
   */
  | { readonly type: 'api'; readonly request: ApiRequest; readonly bare?: boolean }
  /**
   * A request that may open a stream, such as a watch. It is sent as it is. The caller chooses `stream`, a new number
   * for each request.
   */
  | { readonly type: 'open'; readonly stream: number; readonly request: ApiRequest }
  | { readonly type: 'close'; readonly stream: number }
  /**
   * A request for exec, attach or port-forward, which opens a session. It is sent as it is. The caller chooses
   * `session`, a new number for each request.
   */
  | { readonly type: 'connect'; readonly session: number; readonly request: ApiRequest }
  /**
   * A program on the user's computer connects to a port of a Service, as a client outside the cluster. That opens a
   * session, too. Its only stream has the number `CONNECTION_STREAM`.
   */
  | { readonly type: 'visit'; readonly session: number; readonly visit: AnyVisit }
  /** A user logs in to a node with ssh. The session has the streams of exec. */
  | { readonly type: 'login'; readonly session: number; readonly login: Login }
  /** What the client of a session sends. */
  | { readonly type: 'send'; readonly session: number; readonly messages: readonly ClientMessage[] }
  | { readonly type: 'disconnect'; readonly session: number }
  | FaultInput
  | ControlPlaneChange
  | WorkerChange
  /** docker or podman on the user's computer has built or pushed an image, or has logged in. */
  | RegistryChange
  /** Sets the cluster's calendar forward. No virtual time passes. */
  | { readonly type: 'clock'; readonly forwardSeconds: number }
  | ActionNote
  | EtcdInput
  | ReplyInput
  | Action;

/** An input with its own code. Lab methods use actions to change the cluster. */
export interface Action<Result = unknown> {
  readonly type: 'action';
  /** The text in `Cluster.waiting` until the action has its result. */
  readonly title: string;
  /** `verb` and `object` of the input's span in the trace. */
  readonly verb: string;
  readonly object: string;
  /**
   * The order of a packet or of traffic. A session file holds this instead of the action. Other actions cannot be
   * saved.
   */
  readonly packet?: PacketOrder;
  readonly traffic?: TrafficOrder;
  /** Must depend only on the cluster in `parts`, because a rewind runs the action again on a new cluster. */
  readonly run: (parts: ClusterParts, ctx: Context, answer: (result: Result) => void) => void;
}

/** The parts of a running cluster. Only an action may change them. */
export interface ClusterParts extends NetworkSources {
  /** The objects in etcd, now and earlier. */
  readonly store: StoreObserver;
  readonly ownWork: OwnWork;
  /** The model of these objects: their links, mistakes and assumptions. */
  readonly application: ApplicationObserver;
  /** The images that exist, with the simulated registry. */
  readonly images: ImageCatalogue;
  /** The kubectl process on the user's laptop. */
  readonly kubectl: KubectlProcess;
  /** A lesson listens here. That changes no history. */
  readonly answers: { recorder?: (answer: Answer) => void; onFrozenRead?: (request: ApiRequest) => void };
}

/** Text that a program of the user's computer has got from the cluster. */
export interface Answer {
  /** `kubectl`, `ssh`, or `connection` for what arrives on a connection to a Service or node. */
  readonly program: string;
  /** Its arguments, and the input that it has passed on. */
  readonly command: string;
  readonly isError: boolean;
  readonly text: string;
}

/**
 * A result of an input. The simulation delivers it when it has run that far. `span` is the span of the input in the
 * trace.
 */
export type Output =
  /** With a `fault`, no response arrived. `response` is then the error that kubectl shows. */
  | { readonly type: 'api'; readonly response: ApiResponse; readonly fault?: NetFault; readonly span: SpanId }
  | { readonly type: 'frame'; readonly frame: StreamFrame }
  | { readonly type: 'message'; readonly message: ServerMessage }
  | { readonly type: 'etcd'; readonly event: CallEvent }
  /** The stream or session has ended. */
  | { readonly type: 'end' }
  | { readonly type: 'process'; readonly changed: boolean; readonly span: SpanId };

export interface LoggedInput {
  /** The number of events that the cluster had run when the input was applied. */
  readonly eventCount: number;
  /** The instant at which the input was applied. */
  readonly atUs: Micros;
  readonly input: Input;
}

/**
 * The log keeps inputs until it reaches one of these limits. It drops all later inputs, which a rewind then cannot run
 * again.
 */
export interface InputLimit {
  readonly count: number;
  readonly bytes: number;
}

/** The progress of one part of the cluster while the cluster starts. */
export interface BootStep {
  readonly part: string;
  readonly text: string;
  readonly done: boolean;
}

export interface Cluster {
  /** What it was created with. */
  readonly options: ClusterOptions;
  readonly nowUs: Micros;
  /** The date in the cluster, in milliseconds since 1970. */
  readonly dateMs: number;
  readonly eventCount: number;
  /** True if only background work is left, such as heartbeats. */
  readonly idle: boolean;
  /** Newest etcd revision. */
  readonly revision: number;
  /**
   * How often a process, a fault or steady traffic began or ended, or the registry changed. A picture depends only on
   * this number and on `revision`.
   */
  readonly lifeCount: number;
  /** Rolling hash over the whole history: 16 hex digits. */
  readonly traceHash: string;
  /**
   * PEM certificate of the authority that signs CertificateSigningRequests. An HTTPS server of the cluster accepts
   * clients with certificates from it.
   */
  readonly signerCertificate: string;
  /** Why other people may have the cluster's keys. Undefined if these are secret. */
  readonly keyRisk: KeyRisk | undefined;
  /** The logged inputs. The log is complete up to `inputsEndUs`. */
  readonly inputs: readonly LoggedInput[];
  /** The time of the first input that the log dropped. A rewind can go to any instant before it. */
  readonly inputsEndUs: Micros | undefined;
  /** `starting`: the API server's process runs, but it does not accept connections yet. */
  readonly apiServer: 'up' | 'starting' | 'down';
  /** Texts of the inputs that have no answer yet, such as `POST /api/v1/…`. */
  readonly waiting: readonly string[];

  /** Runs the next event. Returns false if there is none. */
  step(): boolean;
  /** The time of the next event. */
  nextUs(): Micros | undefined;
  runUntil(untilUs: Micros): void;
  /**
   * Runs until the cluster is idle. Returns false if that takes more than `limitUs` virtual microseconds. Calls
   * `stepped` after each event.
   */
  runToIdle(limitUs: Micros, stepped?: () => void): boolean;
  apply(input: Input, answer?: (output: Output) => void): void;
  act<Result>(action: Action<Result>, answer?: (result: Result) => void): void;

  /** For lab methods that need more than the functions below. */
  readonly parts: ClusterParts;
  /** The faults so far. Only inputs may change them. */
  readonly faults: FaultBoard;
  /** The API server's requests to servers on the user's computer. */
  readonly computerCalls: ComputerCalls;

  /**
   * Answers a GET at once from the stored objects, without running the simulation. Observers read the cluster with it.
   */
  read(request: ApiRequest): ApiResponse;
  /**
   * Like `read`, but the API server authenticates and authorises the caller first. Returns a fault if no API server is
   * running, and undefined if the request needs the simulation to run.
   */
  readAs(request: ApiRequest): ApiResponse | NetFault | undefined;
  /** Begins dry runs of the administrator's writes, which leave no trace. Undefined if no API server is running. */
  dryRun(): DryRun | undefined;
  /**
   * Answers a request that is rejected before it enters the simulation. Returns `refusal`, or 401 or 403 if the API
   * server would reject the caller first. The request appears in the audit log.
   */
  reject(request: ApiRequest, refusal: ApiResponse): ApiResponse;
  /**
   * Calls `listener` with each new event of the audit log. The returned function removes the listener. Listening
   * changes no history.
   */
  onAudit(listener: (event: AuditEvent) => void): () => void;
  /**
   * Calls `listener` with the path of each request that a user sends from a shell or from the computer. It is called
   * once.
   */
  onPacket(listener: (walk: PacketWalk) => void): void;
  /**
   * Returns the state to save: all of it, or the changes since a revision. Undefined before etcd has started for the
   * first time.
   */
  save(since?: number, extent?: Extent): SavedState | undefined;
  /** All writes after `revision`, oldest first. */
  changesSince(revision: number): readonly StoredChange[];
  /** An object as it was at an instant (default: now). `object` is `plural/namespace/name` or `plural/name`. */
  objectAt(object: string, timeUs?: Micros): KubeObject | undefined;

  /** The picture at an instant (default: now). */
  picture(timeUs?: Micros): ClusterPicture;
  /** The progress of the start, for each part. */
  boot(): readonly BootStep[];
  explain(what: { readonly span?: SpanId; readonly object?: string; readonly timeUs?: Micros }): Explanation;
  /** Why the object is in its state: `plural/namespace/name` or `plural/name`. Undefined if it does not exist. */
  why(object: string, timeUs?: Micros): Why | undefined;
  /** What the judge reads, for questions that are not about one object. */
  whySource(timeUs?: Micros): WhySource;
  /**
   * The broken and the assumed objects at an instant (default: now). `settled`: the keys of problems that are known to
   * have lasted.
   */
  verdicts(timeUs?: Micros, settled?: ReadonlySet<string>): Verdicts;
  /**
   * The root causes of what is broken now, in the cluster or in one namespace. Undefined while a drill hides the
   * causes.
   */
  problemReport(namespace?: string): ProblemReport | undefined;
  /** Makes the diagram of the Application picture, and keeps the looks of workloads. */
  readonly diagrams: DiagramObserver;
  /** The root span of the newest episode. 0 if there is none. */
  readonly newestEpisode: SpanId;
  /**
   * Removes the episodes so far from the list, for example those that made a lesson's starting state. Their spans stay.
   */
  forgetEpisodes(): void;
  /** Actions before this time aren't listed. A replay doesn't restore it, so copy it from the original cluster. */
  actionsSinceUs: Micros;
  /** Newest first. */
  episodes(limit: number): readonly { readonly root: SpanId; readonly title: string; readonly startUs: Micros }[];
  /**
   * The episodes, the user's reads and packets, and what the cluster did by itself. Newest first, and at most `limit`
   * of each kind.
   */
  actions(limit: number): readonly ActionRow[];
  /** When a user's command last read the paused cluster, which leaves no span, and the number of inputs before it. */
  readonly pausedRead: { readonly atUs: Micros; readonly inputs: number } | undefined;
  episode(root: SpanId, limit: number): Episode;
  /** The user's commands that wrote nothing. */
  readonly withoutWrites: Pick<EpisodeList, 'reads' | 'unsentAt'>;
  /** The command or click whose first input is `root`. */
  userAction(root: SpanId): UserAction | undefined;
  spans(fromUs: Micros, toUs: Micros, limit: number, background: boolean): readonly SpanRow[];
  /**
   * The same spans one by one, so that a long trace is never in memory as a whole. The cluster must not run meanwhile.
   */
  eachSpan(fromUs: Micros, toUs: Micros, background: boolean): Iterable<SpanRow>;
}
