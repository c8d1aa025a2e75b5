// What is inside one pod at one moment, without any position. Plain data, which never has the value of a Secret.
// Times are microseconds of the simulation. States and counts are those of the pod's status, as `kubectl describe`
// shows them.
import type { Look } from '../diagram-types.ts';
import type { LiveState } from '../legend/states.ts';
import type { PodHistory, PodPoint, ProbeName, ProgramFault } from './pod-history-types.ts';
import type { BoxBase } from './box-types.ts';

/** A field of `PodBox.manifest`. Empty if the manifest does not have the part, such as a debug container. */
export type ManifestPath = readonly (string | number)[];

export interface PodBox extends BoxBase {
  readonly kind: 'pod';
  /** `pods/namespace/name`. */
  readonly key: string;
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly look: Look | undefined;
  /** The key of the object that the user has written: the top owner, or the pod. */
  readonly manifest: string;
  readonly node: string | undefined;
  /** The columns of `kubectl get pods`. `status` is `Deleted` once the object is gone. */
  readonly status: string;
  readonly ready: number;
  readonly total: number;
  readonly restarts: number;
  readonly state: LiveState;
  readonly life: 'unscheduled' | 'active' | 'finished' | 'terminating' | 'deleted';
  readonly restartPolicy: string;
  readonly verdict: 'works' | 'broken' | 'waiting' | 'assumed';
  /** The judge's cause in few words, if the pod has a problem. */
  readonly problem: { readonly text: string; readonly container: string | undefined } | undefined;
  /** The field that the judge blames for the problem, with its value: `livenessProbe.httpGet.port: 8080`. */
  readonly blamed: { readonly path: ManifestPath; readonly words: readonly string[] } | undefined;
  /** The status may be outdated, because the machine is off or the kubelet cannot report. */
  readonly isNodeLost: boolean;
  /** In the order of their start. */
  readonly containers: readonly PodContainer[];
  /** The container that the point is about. */
  readonly focus: string;
  /** Without the volume of the token. */
  readonly volumes: readonly PodVolume[];
  readonly sources: readonly PodSource[];
  readonly ip: string | undefined;
  readonly isHostNetwork: boolean;
  readonly networkPath: ManifestPath;
  readonly services: readonly PodService[];
  /** Undefined unless the pod has a sandbox. */
  readonly pause: { readonly nodePid: number | undefined } | undefined;
  readonly history: PodHistory;
  readonly point: PodPoint;
}

export interface PodContainer {
  readonly name: string;
  readonly path: ManifestPath;
  readonly role: 'init' | 'sidecar' | 'main' | 'ephemeral';
  readonly image: string;
  /** The simulation does not know its program. */
  readonly isAssumed: boolean;
  readonly state: 'waiting' | 'running' | 'terminated';
  /** Such as `CrashLoopBackOff` or `Completed`. Empty while it runs, and before the kubelet reports it. */
  readonly reason: string;
  readonly message: string;
  readonly isFailing: boolean;
  readonly isReady: boolean;
  /** It has passed its startup probe, or has none. */
  readonly isStarted: boolean;
  readonly restarts: number;
  readonly startedUs: number | undefined;
  /** The end of this run, or else of the one before. */
  readonly exit: { readonly code: number; readonly reason: string; readonly atUs: number } | undefined;
  /** The last line of a container that has failed, or that keeps the pod waiting. */
  readonly lastLine: string | undefined;
  /** Undefined without a process, and for an assumed one. */
  readonly process: { readonly name: string; readonly uid: number } | undefined;
  readonly faults: readonly ProgramFault[];
  /** `dueUs`: that of SIGTERM after a hook that sleeps, or of SIGKILL after SIGTERM. */
  readonly stopping:
    | { readonly step: 'preStop' | 'SIGTERM' | 'SIGTERM ignored'; readonly dueUs: number | undefined }
    | undefined;
  /** The kubelet tries again at its first pass after `dueUs`, and by `latestUs`. */
  readonly backOff:
    | { readonly before: 'restart' | 'pull'; readonly dueUs: number; readonly latestUs: number }
    | undefined;
  /** In bytes. */
  readonly memory: PodMeter;
  /** In millicores. */
  readonly cpu: PodMeter;
  readonly probes: readonly PodProbe[];
  readonly variables: readonly PodVariable[];
  readonly ports: readonly PodPort[];
  /** Undefined without a process. */
  readonly linux: ContainerLinux | undefined;
}

export interface PodMeter {
  readonly path: ManifestPath;
  /** `none`: it has no process. */
  readonly used: number | 'unknown' | 'none';
  readonly request: number | undefined;
  readonly limit: number | undefined;
  /** The CPU limit has slowed its processes recently. */
  readonly isThrottled?: boolean;
}

export interface PodProbe {
  readonly probe: ProbeName;
  readonly path: ManifestPath;
  /** `GET :80/healthz`, `TCP :5432`, or the command. */
  readonly action: string;
  readonly periodS: number;
  readonly failureThreshold: number;
  /** Of the present run. `idle`: it has no result. */
  readonly result: 'idle' | 'passed' | 'assumed' | 'failed' | 'errored';
  /** In a row. */
  readonly failures: number;
  /** At this past moment, the record no longer has the time of each failure, so their number is an estimate. */
  readonly isEstimate?: true;
  /** The newest failure in few words: `answers error 500`, `is refused`, `times out`. */
  readonly failure: string | undefined;
  readonly nextUs: number | undefined;
  /** When it will reach its threshold, if it keeps failing. */
  readonly decidesUs: number | undefined;
}

/** `unknown`: the kubelet has not read it, or the records no longer say what it read. */
export type Freshness = 'current' | 'stale' | 'missing' | 'unknown';

export interface PodVariable {
  /** Ends with `*` for all keys of a source that does not exist. */
  readonly name: string;
  readonly path: ManifestPath;
  /** Undefined if it is secret or unknown. */
  readonly value: string | undefined;
  readonly isSecret: boolean;
  /** The key of a `PodSource`. */
  readonly source: string | undefined;
  readonly freshness: Freshness;
}

export interface PodPort {
  readonly port: number;
  readonly protocol: string;
  readonly path: ManifestPath;
  readonly state: 'open' | 'loopback' | 'closed' | 'assumed' | 'unknown';
}

export interface PodVolume {
  readonly name: string;
  readonly path: ManifestPath;
  /** Its field in the spec: `emptyDir`, `configMap`, … */
  readonly type: string;
  /** The keys of `PodSource`s. Empty if it ends with the pod. */
  readonly sources: readonly string[];
  readonly state: 'waiting' | 'mounted' | 'failed';
  readonly mounts: readonly PodMount[];
}

export interface PodMount {
  readonly container: string;
  readonly path: ManifestPath;
  readonly mountPath: string;
  readonly isReadOnly: boolean;
  readonly subPath: string | undefined;
  /** A file whose source has been edited. `value` is undefined for a Secret. */
  readonly file:
    | { readonly name: string; readonly value: string | undefined; readonly freshness: Freshness }
    | undefined;
}

/** What outlives the pod. */
export interface PodSource {
  /** `plural/namespace/name`. A folder is not an object, and has `folder:` before its name. */
  readonly key: string;
  readonly kind: 'ConfigMap' | 'Secret' | 'PersistentVolumeClaim' | 'hostPath' | 'nfs';
  readonly name: string;
  /** `absent`: it does not exist, but it is optional. */
  readonly state: 'exists' | 'missing' | 'absent' | 'pending';
  /** The entry that was edited last. */
  readonly edited: { readonly key: string; readonly value: string | undefined } | undefined;
}

export interface PodService {
  readonly key: string;
  readonly name: string;
  readonly targetPorts: readonly number[];
  readonly endpoint: 'ready' | 'not ready' | 'terminating' | 'none';
  /** The rules of a node send requests to this pod. For a headless Service, DNS names it. */
  readonly sendsHere: boolean;
}

export interface ContainerLinux {
  /** The container's `securityContext`, or else the pod's, or else the container. */
  readonly path: ManifestPath;
  readonly namespaces: Readonly<Record<LinuxNamespace, 'container' | 'pod' | 'node' | 'other container'>>;
  /** The other container, whose processes a debug container sees. */
  readonly target: string | undefined;
  readonly cgroup: string;
  readonly cpuWeight: number;
  /** Undefined if only an unknown image says it. */
  readonly uid: number | undefined;
  /** The effective ones, without `CAP_`. For an unknown user, those that root would have. */
  readonly capabilities: readonly string[];
  readonly isPrivileged: boolean;
  readonly isRootReadOnly: boolean;
  readonly canGainRights: boolean;
  readonly hasSeccompFilter: boolean;
  readonly securityModule: string;
  readonly securityProfile: 'default' | 'unconfined' | 'custom';
  /** As in /proc/PID/attr/current. */
  readonly securityLabel: string;
  /** In its PID namespace. Both are undefined if the records do not say. */
  readonly pid: number | undefined;
  readonly nodePid: number | undefined;
}

type LinuxNamespace = 'cgroup' | 'ipc' | 'mnt' | 'net' | 'pid' | 'time' | 'user' | 'uts';
