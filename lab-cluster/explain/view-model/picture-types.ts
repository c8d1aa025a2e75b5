// The types of the picture: rows that are computed from stored objects, running processes and the trace.
// Plain data, because the worker sends it to the cluster view.
import type { WebhookDetail } from '../../api/admissionregistration/webhook-detail.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { Failure } from '../../manifests/application/diagram/problems.ts';
import type { Construction } from '../../pictures/architecture/subjects/construction-types.ts';
import type { Look } from '../../pictures/diagram-types.ts';
import type { ChainTable } from '../../components/network/packet-walk-types.ts';
import type { SchedulerTable } from '../../components/scheduler/table-types.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import type { EtcdDetails, EtcdMemberRow, EtcdStatus } from './etcd-types.ts';
import type { Role } from './roles.ts';
import type { BlamedEdit } from '../judge/why-types.ts';
import type { Cause } from '../judge/cause.ts';
import type { AnswerLink } from '../../base/text/answer-links.ts';
import type { Remedy } from '../../base/text/remedy.ts';
import type { Entrance } from '../../pictures/request/entrance-types.ts';

/** A process on a machine. */
export interface ComponentRow {
  /** Process name, such as `etcd-0`, `kube-apiserver`, `kubelet/node-1` or `coredns/coredns-66bc5c9577-4kx2p`. */
  readonly name: string;
  readonly host: string;
  readonly up: boolean;
  readonly restarts: number;
  /** Such as `v1.36.3`. Only while the programs of Kubernetes differ in it, as during an upgrade. */
  readonly version?: string;
  /**
   * For a static pod of the control plane that is down or useless, to follow its name:
   * `does not start: unknown flag: --x`.
   */
  readonly problem?: string;
  /**
   * Only for a running process of which the cluster has several instances. A scheduler or controller manager holds the
   * Lease or stands by. An API server is `ready` if the load balancer sends it connections.
   */
  readonly standing?: 'leader' | 'standby' | 'ready' | 'not ready';
  /** Resources (plural names) that this process watches, in the order in which it opened the watches. */
  readonly watches: readonly string[];
  /** Controllers in this process (`deployment-controller`), with the resources that each watches. */
  readonly controllers: readonly { readonly name: string; readonly watches: readonly string[] }[];
}

export interface NodeRow {
  readonly uid: string;
  readonly name: string;
  readonly ready: 'True' | 'False' | 'Unknown';
  /**
   * It is not ready only because no network plugin is installed. Its kubelet and its pods on the host's network work.
   */
  readonly lacksNetwork?: true;
  readonly unschedulable?: true;
  /** The verdict of the judge. A drill has none. */
  readonly isBroken?: boolean;
  /** Word for the header: Ready, NotReady, "Ready, cordoned", "Ready, DiskPressure". */
  readonly state: string;
  readonly cpuMilli: { readonly requested: number; readonly allocatable: number };
  readonly memoryBytes: { readonly requested: number; readonly allocatable: number };
  readonly pods: { readonly count: number; readonly allocatable: number };
  readonly address: string;
  readonly podCidr: string;
  /** The process that runs containers: `containerd`, `crio` or `cri-dockerd`. */
  readonly runtime: string;
}

/**
 * The health of a pod or workload. `waiting`: it is starting, or waits for another step. `broken`: an attempt failed,
 * and usually the user has to change something. `ended`: it has finished or is being deleted.
 */
export type Health = 'ready' | 'waiting' | 'broken' | 'ended';

export interface ContainerDot {
  readonly name: string;
  /** `crashing`: it could not be started, or it ended with an error. */
  readonly state: 'ready' | 'running' | 'waiting' | 'crashing' | 'ended';
}

export interface PodRow {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** Empty while unscheduled. */
  readonly node: string;
  /** What `kubectl get pods` prints under STATUS. */
  readonly status: string;
  readonly health: Health;
  /**
   * Kubernetes' reason why the pod is not ready, such as `ImagePullBackOff` or `ContainerCreating`. Empty for a ready
   * pod.
   */
  readonly healthReason: string;
  /** It needs something else first, such as a node. */
  readonly isBlocked?: true;
  /** Its status reports a failure, although the judge expects that to pass. */
  readonly hasFailed?: true;
  readonly ready: boolean;
  readonly terminating: boolean;
  readonly containers: readonly ContainerDot[];
  readonly restarts: number;
  readonly ip: string;
  /** Topmost owner as `plural/namespace/name`, or empty. */
  readonly workload: string;
  /** The ReplicaSet or Job between the pod and its workload, in the same form. */
  readonly owner?: string;
  /** Whether the pod has the current template of its workload. Absent while all pods of the workload have it. */
  readonly version?: 'old' | 'new';
  /** The colour and symbol of its workload. */
  readonly look?: Look | undefined;
  /** Only the cluster view sets it: the pod's machine is off, or its node is not ready. */
  readonly lost?: 'machine' | 'node';
  /** One line that explains a problem, for example the scheduler's message. Otherwise empty. */
  readonly reason: string;
  /** Its result rests on what the simulation does not know. */
  readonly isAssumed?: true;
}

/** A control loop: the desired and the actual state of a workload. */
export interface LoopRow {
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly desired: number;
  readonly actual: number;
  readonly look?: Look | undefined;
  /** `broken` if one of its pods is broken, unless the workload has reached its desired state. */
  readonly health: Health;
  /** Kubernetes' reason why it is broken, from a pod or from a condition of the workload. Otherwise empty. */
  readonly healthReason: string;
  /** Why desired and actual state differ, in a few words. Otherwise empty. */
  readonly reason: string;
  /** Its result rests on what the simulation does not know. */
  readonly isAssumed?: true;
  /** Some pods have an earlier template, even if the strategy leaves them alone. */
  readonly hasOldPods?: true;
  /** It is an ingress controller or a stand-in, which serves the user's application but is no part of it. */
  readonly isSupporting?: true;
}

export interface ServiceRow {
  readonly key: string;
  readonly namespace: string;
  readonly name: string;
  readonly type: string;
  readonly clusterIp: string;
  readonly externalIp: string;
  readonly ports: readonly {
    readonly name: string;
    readonly port: number;
    readonly targetPort: string;
    readonly nodePort?: number;
    readonly protocol: string;
  }[];
  readonly readyEndpoints: number;
  /** Its result rests on what the simulation does not know. */
  readonly isAssumed?: true;
}

/** What "why?" has found wrong with an object. All screens show these rows, and judge nothing themselves. */
export interface ProblemRow {
  /** `plural/namespace/name` or `plural/name`. */
  readonly object: string;
  /** `Service web` */
  readonly title: string;
  /** The name of the editor's warning about the same mistake, or `observed` if the manifests do not show it. */
  readonly mistake: string;
  /** The faulty field. */
  readonly path: Path;
  /** The effect, to follow the title: `has no endpoints`. */
  readonly state: string;
  /** The cause, as a clause without an end. */
  readonly because: string;
  /** What the user can do, as a sentence. */
  readonly repair: string;
  readonly remedy?: Remedy;
  /** The judge knows an edit that may repair it, so What if can try that. */
  readonly hasEdit?: true;
  /** The answer in the manual that explains this kind of problem. */
  readonly reading?: AnswerLink;
  /** It has just appeared, so the next object of the same file may repair it. Screens do not count it yet. */
  readonly isNew: boolean;
  /** Replaces `because` where the room is small. */
  readonly headline?: string | undefined;
  /** The faulty field, if another object has it. */
  readonly elsewhere?: { readonly object: string; readonly path: Path };
  /** The edit since which the object is broken. */
  readonly since?: BlamedEdit;
  /** Absent for a further mistake of the same object. */
  readonly cause?: Cause | undefined;
  /** The object whose row has the same cause. This one is broken too, but screens neither count nor list it. */
  readonly follows?: string;
  /** For the Application picture. Only an observed problem has one. */
  readonly note?: Failure['note'];
}

/** What the simulation assumes about an object. */
export interface AssumptionRow {
  readonly object: string;
  readonly title: string;
  /** Sentences. */
  readonly texts: readonly string[];
  /** How the user can replace an assumption by a fact, or empty. */
  readonly next: string;
}

/** A broken pod, ReplicaSet or Job of a workload. Screens colour it, and list only the problem of its owner. */
export interface PartRow extends Pick<ProblemRow, 'object' | 'state'> {
  readonly owner: string;
  /** Its only problem is a Service that it calls. */
  readonly waitsForService?: true;
}

/** The objects that are broken or assumed. */
export interface Verdicts {
  readonly problems: readonly ProblemRow[];
  readonly assumptions: readonly AssumptionRow[];
  readonly parts?: readonly PartRow[] | undefined;
  /** The main address of the user's application. In a delta, null says that it has none any more. */
  readonly entrance?: Entrance | null | undefined;
  /** Objects that work, but wait for a remedy: a workload that runs with the old values of a ConfigMap. */
  readonly reminders?: readonly ProblemRow[] | undefined;
}

/** An active fault, and where it is. One without machines and processes is outside the cluster. */
export interface FaultMark {
  readonly id: number;
  /** Its name in the registry. */
  readonly fault: string;
  /** A clause: `node-1 is switched off`. */
  readonly title: string;
  /** One or two words. */
  readonly badge: string;
  readonly repair: string;
  readonly machines: readonly string[];
  readonly processes: readonly string[];
  /** Of a container's fault: `pods/namespace/name`. */
  readonly pod?: string;
  readonly beganUs: Micros;
  /** Whole sentences, from the instant at which it began. Those with `afterS` name a time, which `due` counts down. */
  readonly forecast: readonly { readonly text: string; readonly afterS?: number }[];
}

/** A machine, also one that is no Node. A cluster has either a cloud provider or a router. */
export interface MachineRow {
  readonly name: string;
  readonly role: 'control-plane' | 'etcd' | 'api-balancer' | 'worker' | 'cloud' | 'router';
}

/** What will happen at a known instant, unless something changes before. */
export interface DueRow {
  readonly kind: 'not-ready' | 'eviction' | 'election' | 'retry' | 'schedule' | 'repair';
  /** One or two words: `NotReady`, `Eviction`, `Next run`. */
  readonly title: string;
  /** A few words: `Services drop its pods`. */
  readonly effect: string;
  /** When the wait began, for example at the last heartbeat. */
  readonly sinceUs: Micros;
  readonly atUs: Micros;
  readonly node?: string;
  readonly process?: string;
  /** As `plural/namespace/name`. */
  readonly objects: readonly string[];
}

/**
 * The complete picture at one point in the history. `withVerdicts` adds the verdicts, because they cost more than the
 * rest.
 */
export interface ClusterPicture extends Partial<Verdicts> {
  readonly revision: number;
  readonly timeUs: Micros;
  readonly components: readonly ComponentRow[];
  readonly etcd: readonly EtcdMemberRow[];
  readonly etcdStatus: EtcdStatus;
  readonly namespaces: readonly string[];
  readonly nodes: readonly NodeRow[];
  readonly pods: readonly PodRow[];
  readonly loops: readonly LoopRow[];
  readonly services: readonly ServiceRow[];
  readonly faults?: readonly FaultMark[];
  readonly machines?: readonly MachineRow[];
  /** By node: the revision of its last heartbeat. Only the live picture has them. */
  readonly heartbeats?: Readonly<Record<string, string>>;
  /** The earliest first. Only the live picture has them. */
  readonly due?: readonly DueRow[];
  /** The objects that get steady traffic. Only the live picture has them. */
  readonly trafficTo?: readonly string[];
  /** While bare machines lack a part of the cluster. Only the live picture has it, and a drill does not. */
  readonly construction?: Construction;
}

/**
 * The changes since the picture that was sent before. Changed rows are complete, and replace the row with the same uid
 * or key.
 */
export interface PictureDelta extends Partial<Verdicts> {
  readonly revision: number;
  readonly timeUs: Micros;
  /**
   * True if the delta contains the complete picture, after the start or a jump in time. Discard the previous picture.
   */
  readonly reset: boolean;
  readonly components?: readonly ComponentRow[];
  readonly etcd?: readonly EtcdMemberRow[];
  readonly etcdStatus?: EtcdStatus;
  readonly namespaces?: readonly string[];
  readonly nodes?: readonly NodeRow[];
  readonly pods?: readonly PodRow[];
  readonly podsGone?: readonly string[];
  readonly nodesGone?: readonly string[];
  readonly loops?: readonly LoopRow[];
  readonly services?: readonly ServiceRow[];
  readonly faults?: readonly FaultMark[];
  readonly machines?: readonly MachineRow[];
  /** By node: the revision of its last heartbeat. Only the live picture has them. */
  readonly heartbeats?: Readonly<Record<string, string>>;
  /** The earliest first. Only the live picture has them. */
  readonly due?: readonly DueRow[];
  /** The objects that get steady traffic. Only the live picture has them. */
  readonly trafficTo?: readonly string[];
  /** Null when the construction has ended. */
  readonly construction?: Construction | null;
}

/** One step of the trace, with all texts filled in. */
export interface SpanRow extends Omit<SpanRecord, 'end'> {
  readonly revision: number;
  readonly code: number;
  readonly background: boolean;
  /**
   * What the component did and why, to follow the component's name. Empty for steps that only transport a request or a
   * change.
   */
  readonly did: string;
  readonly saw: string;
  readonly decided: string;
  readonly wrote: string;
  /** Only in an episode: the message with which the API server refused the request. */
  readonly refusal?: string;
  /** Only in a call of a webhook that has ended. */
  readonly webhook?: WebhookDetail;
}

/** A request that the API server received. */
export interface PastRequest {
  /** The step that opens its trace. */
  readonly span: SpanId;
  readonly timeUs: Micros;
  /** `You`, `ReplicaSet controller`, `kubelet on node-1`. */
  readonly who: string;
  /** The name under which the API server knows the sender. */
  readonly user: string;
  readonly verb: string;
  /** `plural/namespace/name` */
  readonly object: string;
  /** `Pod web-x2kqp`, with the subresource if there is one. */
  readonly title: string;
  readonly code: number;
  readonly result: 'done' | 'rejected' | 'pending' | 'dry run';
  /** The oldest step that led to the request of a component. Otherwise empty. */
  readonly firstCause: string;
}

/** What a component has done to one resource. */
export interface FlowRow {
  readonly component: string;
  /** `pods`, `pods/status`, or something of the node: `containers`, `images`, `packet rules`. */
  readonly resource: string;
  readonly verbs: readonly string[];
}

/** One link in a chain of reasons. */
export interface Reason {
  readonly text: string;
  /** The step that it describes. 0 if the trace does not contain one. */
  readonly span: SpanId;
  /** Another object that it names, which explains more than the step. */
  readonly object?: string;
  /** It states what is wrong with the object. The other reasons tell its history. */
  readonly isCause?: true;
}

/** Something that has a flow. */
export interface ActionRow {
  readonly root: SpanId;
  /** `refused`: a refused read, or a command that its client refused. `cluster`: the cluster did it by itself. */
  readonly kind: 'change' | 'read' | 'refused' | 'packet' | 'cluster';
  readonly title: string;
  /** How often the cluster did this, if more than once. The flow tells the first time. */
  readonly times?: number;
  /** Of a change: the API server refused one of its writes, and the command did not get it through later. */
  readonly isRefused?: true;
  /** kubectl did it for a test pod, whose request is the real action. */
  readonly isIncidental?: true;
  /** Marks a change that only sends a request. Once the request is recorded, its kind becomes `packet`. */
  readonly isRequest?: true;
  /** Of a request: the user's verb and its target, such as `curl orders`. */
  readonly label?: string;
  /** Of a request: it got an error, or no answer. */
  readonly hasFailed?: true;
  /** Of a request: the exec, port-forward or login in which the user sent it. */
  readonly session?: SpanId;
  readonly startUs: Micros;
}

/** All steps that one input or one file caused. The user follows one episode at a time. */
export interface Episode {
  readonly root: SpanId;
  /** What was done, for example `set image web`. */
  readonly title: string;
  /** What its only request did, if `title` names a command: `patch Deployment web`. */
  readonly requestTitle?: string;
  readonly startUs: Micros;
  readonly spans: readonly SpanRow[];
  /** True if steps are missing, because the trace has dropped them or there are more than the caller's limit. */
  readonly truncated: boolean;
  /** Only for a file with several writes: the input and the title of each write whose steps are in `spans`. */
  readonly writes?: readonly { readonly root: SpanId; readonly title: string }[];
}

export interface DiffLine {
  readonly mark: ' ' | '+' | '-';
  readonly text: string;
}

/** What separates containers from their node. */
export interface IsolationTable {
  readonly containers: readonly string[];
  readonly rows: readonly { readonly name: string; readonly text: string }[];
}

/** What the inspector shows for a span or an object. It does not show empty parts. */
export interface Explanation {
  readonly title: string;
  readonly subtitle: string;
  readonly saw: string;
  readonly decided: string;
  readonly wrote: string;
  readonly entrances?: readonly Entrance[];
  readonly scheduler?: SchedulerTable;
  readonly chain?: ChainTable;
  /** For etcd or one of its members. */
  readonly etcd?: EtcdDetails;
  /** For a pod on a node. */
  readonly isolation?: readonly IsolationTable[];
  /** For an object with a problem: one sentence, and what the user can do (explain/judge/). */
  readonly why?: { readonly text: string; readonly next: string };
  /** For an object without a problem: what it holds and who uses it, to follow its title. A drill does not show it. */
  readonly summary?: string;
  readonly remedy?: Remedy;
  /** The answer in the manual that explains this kind of problem. */
  readonly reading?: AnswerLink;
  /** For an object whose result rests on what the simulation does not know. */
  readonly assumed?: Pick<AssumptionRow, 'texts' | 'next'>;
  /** The chain of reasons, nearest first. */
  readonly reasons: readonly Reason[];
  /** Steps inside the API server for a `serve` span, in order. */
  readonly pipeline: readonly { readonly step: string; readonly text: string }[];
  readonly diff: readonly DiffLine[];
  readonly command: string;
  /** The component or kind that `roleTexts` describes (`kube-scheduler`). */
  readonly role: string;
  /**
   * The texts about that role, in plain words and with analogies. They are
   * included here because the cluster view may not import values from the lab. Absent for a role without texts.
   */
  readonly roleTexts?: Role;
}
