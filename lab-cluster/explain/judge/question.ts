// Defines the questions that explain an object's state: why a pod is pending, why a Service has no endpoints. One file
// asks one question. The answers come from the stored objects and from the trace.
import type { DuplicateManifests } from '../../components/node/kubelet/duplicate-manifests.ts';
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { ObservedName } from '../../base/causes/catalogue.ts';
import type { IngressVariant } from '../../base/text/remedy.ts';
import type { ComponentProblem } from '../../components/client/settings/component-problems.ts';
import type { CurrentFailure } from '../../components/network/current-failures.ts';
import type { LoggedRequest } from '../../components/network/request-log.ts';
import type { StartProblem } from '../../components/node/images/conditions/condition-types.ts';
import type { ProbeKind, SourceRead } from '../../components/node/pod-records.ts';
import type { PlaceholderPorts, StartGap } from '../../components/node/runtime/gap-types.ts';
import type { RejectedNode } from '../../components/scheduler/rejection-types.ts';
import type { Application } from '../../manifests/application/application.ts';
import type { AssumptionName, Mistake, Outcome } from '../../manifests/application/model-types.ts';
import type { Phrase } from '../../pictures/flow-terms.ts';
import type { ManifestPlace } from '../../pictures/inside/box-types.ts';
import type { RequestCause } from '../../pictures/request/cause-types.ts';
import type { Cause, Disagreement } from './cause.ts';
import type { Advised, Clause, Diagnosed, Words } from './diagnosis.ts';

/** These become the `Cause` of the answer. An object that passes on the finding of another one keeps them. */
export interface Facts {
  /** Default: that of the question. */
  readonly cause?: ObservedName;
  /**
   * Where it was observed. A rule leaves it out for what it sees at the object in question, and the judge then looks
   * for the cause.
   */
  readonly subject?: KubeObject;
  /** Default: that of the symptom. */
  readonly container?: string;
  readonly field?: Path;
  readonly mistake?: Mistake | undefined;
  readonly disagreement?: Disagreement | undefined;
  readonly effect?: Cause['effect'];
  /** The other fields that the rule has compared. */
  readonly cited?: readonly ManifestPlace[] | undefined;
  /** The failed request in which it showed. */
  readonly request?: LoggedRequest | undefined;
  readonly behind?: Facts | undefined;
  /** What was observed. `causes/` then looks for its cause. */
  readonly symptom?: Symptom;
  /** The state comes from a limit of the simulation, so a real cluster may not have it. */
  readonly isAssumed?: true;
}

/** The cause of an object's state. */
export type Finding = ExplainedCause<Words>;

/** A cause that several states can have. */
export interface ExplainedCause<W = Clause> extends Facts, Diagnosed<W> {
  /** What `isAssumed` rests on. Default: `limit`. */
  readonly assumption?: AssumptionName;
  /** Its repair brings this node back. */
  readonly lostNode?: string | undefined;
  /** Default: a failure, which lasts unless the object is still young. */
  readonly type?: FindingType | undefined;
}

/** What a finding means for its object. */
export type FindingType =
  /** A healthy object passes through this state too. */
  | 'transient'
  /** A probe fails, but still has time to pass. That excuses it, unless the probe turns out to be wrong. */
  | 'warming-up'
  /** A probe has reached its failure threshold, so the pod's age excuses nothing. */
  | 'probe-exhausted'
  /** No controller has acted yet. If the simulation does not have that controller, the verdict is `assumed`. */
  | 'awaits-controller'
  /** Some of the requests to a Gateway or a route still arrive. */
  | 'partial'
  /** The template has changed where the pod fails, and a rollout replaces the pod. */
  | 'superseded'
  /** The container has recovered. */
  | 'recovered'
  /** The container recovered so long ago that its restart is no longer a risk. */
  | 'long-recovered'
  /** The state needs an explanation, but nothing is wrong. */
  | 'harmless';

export function hasRecovered({ type }: Pick<Finding, 'type'>): boolean {
  return type === 'recovered' || type === 'long-recovered';
}

export function isHarmless({ type }: Pick<Finding, 'type'>): boolean {
  return type === 'harmless' || type === 'long-recovered';
}

/** Whether something is wrong now, and would be wrong on a real cluster too. */
export function isFailure(finding: Finding): boolean {
  return finding.isAssumed !== true && !isHarmless(finding) && !hasRecovered(finding);
}

export interface Remark extends Diagnosed<Words & Advised> {
  /** `may-fail` leaves the verdict open. */
  readonly outcome: Outcome | 'note';
  readonly facts?: Facts;
}

export interface Symptom {
  /**
   * `config`: the kubelet cannot create the container. `waiting`: it runs, but makes no progress. `refused`: the pod is
   * not created. `silent`: no status shows the problem. The rule has found its cause in a record, so there is nothing
   * to look for.
   */
  readonly kind:
    | 'pull'
    | 'config'
    | 'crash'
    | 'waiting'
    | 'memory'
    | 'probe'
    | 'mount'
    | 'pending'
    | 'refused'
    | 'forbidden'
    | 'silent';
  readonly container?: string;
  /** The last lines of the program, or the message of the kubelet. */
  readonly lines?: readonly string[];
  /** The only mistakes that can explain it, each with the field of the pod or workload that it must be in. */
  readonly suspects?: readonly { readonly name: Mistake['name']; readonly field: string }[];
}

/** What answers are computed from. */
export interface WhySource extends Partial<PodHistory> {
  /** The model of the stored objects. */
  application(): Application;
  /** All objects of a resource, or those of one namespace. */
  list<T extends KubeObject>(plural: string, namespace?: string): readonly T[];
  /** The last lines that a container printed before it ended last. Empty if they are unknown. */
  lastWords(pod: Pod, container: string): readonly string[];
  /** What the start conditions of its image say about the newest run of a container. */
  readonly startProblem?: (pod: Pod, container: string) => StartProblem | undefined;
  /** The containers of a pod that its machine still has. */
  containers(pod: Pod): readonly RunningContainer[];
  /** What the containers that have run didn't really run. */
  readonly evidence?: (pod: Pod) => readonly ContainerEvidence[];
  /** Undefined if the pod does not run, or if the records no longer tell. */
  listening(pod: Pod): OpenPorts | undefined;
  /** The date of the instant, in ms since 1970. */
  readonly dateMs: number;
  readonly ingressVariant?: (isSecond: boolean) => IngressVariant;
  /** Refused logins and missing start pages that no good answer has followed. */
  readonly badAnswers?: () => readonly BadAnswer[];
  /** The user's latest actions, newest first. */
  readonly actions?: () => readonly PastAction[];
  readonly activeFaults?: () => readonly ActiveFault[];
  /** The stand-ins that the kubelet had read for the pod's containers when it last started them. */
  readonly standInsRead?: (pod: Pod) => readonly SourceRead[];
  /** Whether the first run of the container used a file of its own that a user had changed or removed. */
  readonly wasEditedInFirstRun?: (pod: Pod, container: string) => boolean;
  /** Whether the container had a fault when it ended at this time, and that fault is over. */
  readonly hadFault?: (pod: Pod, container: string, finishedAt: string) => boolean;
  /** Whether the container was ready before a reload, and has not ended since. */
  readonly continuesRun?: (pod: Pod, status: ContainerStatus) => boolean;
  /** Those whose values its containers may print. */
  readonly secretsAround?: (subject: KubeObject) => readonly KubeObject[];
  /** Whether a process is down, such as `kube-scheduler` or `kubelet/node-1`. */
  isStopped(process: string): boolean;
  /** Whether any node has rules for Services. They stay when kube-proxy ends. Absent for the past. */
  readonly hasServiceRules?: (() => boolean) | undefined;
  /** Why a process could not start, such as an invalid configuration. Undefined if its last start succeeded. */
  startError(process: string): string | undefined;
  /** Why the running kubelet of a node cannot report to the API server. */
  kubeletTrouble?(node: string): string | undefined;
  /** What the machines know about the static pods of the control plane. Absent for the past. */
  readonly componentTroubles?: (() => readonly ComponentTrouble[]) | undefined;
  /** A node whose controller manager leaves this controller out, if no other one runs it. */
  readonly nodeWithout?: (controller: string) => string | undefined;
  /** That of the API server. Absent for a past instant. */
  readonly serverRelease?: Release | undefined;
  /** The flags and fields that the programs on a node have been given, and that have no effect here. By process. */
  readonly notSimulated?: (node: string) => ReadonlyMap<string, readonly string[]>;
  /** The files of the pod's node that define this static pod, if there are several. */
  readonly duplicateManifests?: (pod: Pod) => DuplicateManifests | undefined;
  /** Whether the machine of a node is off or has no network. Undefined if it works. */
  lostMachine(node: string): 'off' | 'unplugged' | undefined;
  /** Why each node rejected the pod in the scheduler's newest attempt. Empty if that is not known. */
  rejectedNodes(pod: Pod): readonly RejectedNode[];
  /**
   * The newest request of a user that the API server rejected with 403. With `pod`, only those with the token of this
   * pod count.
   */
  refusal(user: string, pod?: string): RefusedRequest | undefined;
  /** The requests to and from an object whose failure is still current, newest first. */
  readonly failedRequests?: (object: KubeObject) => readonly FailedRequest[];
  /**
   * `judgeRequest` for one of them. Its rules ask "why?" about pods, so it must get a source without these two
   * functions.
   */
  readonly judgeRequest?: (request: LoggedRequest) => RequestDiagnosis | undefined;
}

/** What has happened to pods, and no stored object shows. */
export interface PodHistory {
  /** Oldest first. */
  readonly formerPods: () => readonly FormerPod[];
  /** The pods of a CronJob's Jobs, also of deleted ones, each in its last version. etcd's compaction forgets them. */
  readonly pastPodsOf: (cronJob: KubeObject) => readonly Pod[];
  readonly kubeletWait: (pod: Pod) => KubeletWait | undefined;
  /** The output of the probe, if its newest result is a failure. */
  readonly probeFailure: (pod: Pod, container: string, probe: ProbeKind) => string | undefined;
  /** When the pod last sent or received a request that succeeded. With `like`, only those to the same target count. */
  readonly lastGoodRequestMs: (pod: Pod, like?: LoggedRequest) => number | undefined;
  readonly wasEvictionRefused: (pod: Pod) => boolean;
}

/** A command or a click of the user. Its sources have no actions themselves. */
export interface PastAction {
  /** `kubectl set image web` */
  readonly name: string;
  readonly edits: readonly StoredEdit[];
  /** The cluster when the action began. */
  readonly before: WhySource;
  /** The cluster when its edits have had time to take effect. That may still lie ahead. */
  readonly afterTrial: WhySource;
}

export interface StoredEdit {
  /** `plural/namespace/name` */
  readonly key: string;
  readonly before: KubeObject;
  readonly after: KubeObject;
}

/** A pod as it was when its kubelet began to stop it. */
export interface FormerPod {
  readonly pod: Pod;
  readonly dateMs: number;
}

export interface KubeletWait {
  /** `exit`: the kubelet has sent SIGTERM. */
  readonly for: 'pull' | 'postStart' | 'preStop' | 'exit';
  /** The container, or the image of a pull. */
  readonly name: string;
  /** How long it has waited. */
  readonly seconds: number;
  readonly isSignalIgnored?: boolean;
}

export interface ComponentTrouble extends ComponentProblem {
  /** `etcd`, `kube-apiserver`, … */
  readonly component: string;
  readonly node: string;
  /** Present if several files define its static pod. */
  readonly duplicates?: DuplicateManifests | undefined;
}

export interface RunningContainer {
  readonly name: string;
  /** The runtime does not know its program, and runs one that only succeeds. */
  readonly isPlaceholder: boolean;
  /** Where that placeholder listens, and why. It is known even while the container waits for a restart. */
  readonly placeholderPorts?: PlaceholderPorts | undefined;
  /** The limits of the simulation that its programs have met. */
  readonly limits: readonly string[];
  /** What its processes printed in the last minutes. */
  readonly recentLines: readonly string[];
  readonly env: Pick<ReadonlyMap<string, string>, 'get'>;
}

export interface ContainerEvidence {
  readonly name: string;
  /** The image of that run. The pod may name another one by now. */
  readonly image: string;
  /** A command runs in it. Otherwise its program is only described. */
  readonly isProcess: boolean;
  readonly gaps: readonly StartGap[];
  /**
   * `restored`: it ended before a reload, which keeps its records but not its calls.
   * `lost`: nothing says any more what its processes did.
   */
  readonly records: 'present' | 'restored' | 'lost';
}

export interface OpenPorts {
  readonly open: readonly number[];
  /** Only the pod itself reaches these. */
  readonly loopback: readonly number[];
  /** A program may still open more. */
  readonly isStarting: boolean;
}

/** What a fault breaks: everything, one node with its pods, one static pod, or a task of the cluster. */
export type Concern =
  | 'all'
  | `${'node' | 'static-pod'}/${string}`
  /** With the UID of a pod, and then the name of the container whose program hangs or fails. */
  | `pod/${string}`
  | `${'hang' | 'fail'}/${string}/${string}`
  | 'scheduling'
  | 'controllers'
  | 'schedules'
  | 'pulls'
  | 'traffic'
  | 'storage';

export interface ActiveFault {
  readonly id: number;
  /** A clause. */
  readonly title: string;
  readonly repair: string;
  readonly concerns: readonly Concern[];
}

export interface BadAnswer {
  /** `namespace/name` of the pod that does not work. */
  readonly pod: string;
  readonly request: LoggedRequest;
  readonly dateMs: number;
}

export interface FailedRequest extends CurrentFailure {
  readonly dateMs: number;
}

/** The call at which a request died, and its cause. */
export interface RequestDiagnosis {
  /** The request itself, or one of the calls below it. */
  readonly call: LoggedRequest;
  readonly cause: RequestCause;
  /** The sentence of the cause as a clause. */
  readonly because?: Phrase;
}

export interface RefusedRequest {
  readonly verb: string;
  readonly resource: string;
  readonly apiGroup: string;
  /** Empty for a request for all namespaces. */
  readonly namespace: string;
}

export interface Question<T extends KubeObject = KubeObject> {
  /** The kinds that the question is about. Without it, every kind. */
  readonly kinds?: readonly string[];
  /** For the findings that name no other. */
  readonly cause: ObservedName;
  /** Undefined if the object does not have this problem. `ask` answers the same questions about another object. */
  answer(object: T, source: WhySource, ask: Ask): Finding | undefined;
}

export type Ask = (object: KubeObject) => Finding | undefined;

/** The object has one of `kinds`, so `answer` may use its fields. */
export function defineQuestion<T extends KubeObject>(question: Question<T>): Question {
  return question as unknown as Question;
}

/** The facts, and then those behind them. */
export function factsChain(facts: Facts | undefined): readonly Facts[] {
  return facts === undefined ? [] : [facts, ...factsChain(facts.behind)];
}
