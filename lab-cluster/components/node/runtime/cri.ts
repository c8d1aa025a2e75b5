// The container runtime interface: the requests of a kubelet to containerd, the replies and the events. Plain data.
// Models staging/src/k8s.io/cri-api/pkg/apis/runtime/v1/api.proto.
import type { HostPort } from '../../../api/core/pod/host-ports.ts';
import type { QosClass } from '../../../api/core/pod/types.ts';
import type { StandardStreams } from '../../../api/core/pod/kubelet-session.ts';
import type { RegistryLogin } from '../images/built/image-registry.ts';
import type { ProbedPage } from '../images/health-paths.ts';
import type { Micros } from '../../../base/sim/sim.ts';

export interface SandboxConfig {
  readonly podUid: string;
  readonly podName: string;
  readonly namespace: string;
  /** The number of earlier sandboxes of this pod. */
  readonly attempt: number;
  readonly hostNetwork: boolean;
  readonly hostPorts?: readonly HostPort[];
  /** The limit of the whole pod, if each of its containers has one. */
  readonly memoryLimitBytes?: number;
  /** The containers see each other's processes. */
  readonly sharesProcesses?: boolean;
  readonly hostname: string;
  /** The content of /etc/resolv.conf. */
  readonly resolvConf: string;
  /** The pod's domain below that of the cluster, if it has a `subdomain`. */
  readonly domain?: string;
  readonly hostAliases?: readonly { readonly ip: string; readonly hostnames?: readonly string[] }[];
  /** What starts the containers, if a RuntimeClass names it. */
  readonly handler?: string;
  readonly hostPid?: boolean;
  readonly hostIpc?: boolean;
  /** Settings of the kernel, by their names with dots. */
  readonly sysctls?: Readonly<Record<string, string>>;
  /** Its users are not those of the node: `hostUsers: false`. */
  readonly hasOwnUsers?: boolean;
  /** Decides the pod's control group. Simplified: upstream's kubelet makes the group, and names it. */
  readonly qosClass: QosClass;
}

/**
 * A filter for system calls, or a profile of AppArmor. `Localhost`: `profile` names it. Without a profile, there is no
 * filter.
 */
export type SecurityProfile =
  { readonly type: 'RuntimeDefault' | 'Unconfined' } | { readonly type: 'Localhost'; readonly profile: string };

/** Absent settings have the runtime's defaults. */
export interface ContainerSecurity {
  readonly isPrivileged?: boolean;
  readonly seccomp?: SecurityProfile;
  readonly appArmor?: SecurityProfile;
  readonly seLinux?: {
    readonly user?: string;
    readonly role?: string;
    readonly type?: string;
    readonly level?: string;
  };
}

export interface ContainerResources {
  /** The runtime only remembers it, so that the kubelet notices a change. */
  readonly memoryRequestBytes?: number;
  readonly memoryLimitBytes?: number;
  /** 0.5 for a limit of 500m. */
  readonly cpuLimit?: number;
  /** Its part when the machine's CPUs are scarce: 1024 for a request of one CPU. */
  readonly cpuShares: number;
}

export interface ContainerConfig extends ContainerResources {
  readonly name: string;
  /** The number of earlier instances of this container. */
  readonly attempt: number;
  readonly image: string;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  /** The names of the variables that the pod sets itself. The others are those of Services and devices. */
  readonly ownVariables?: readonly string[];
  /** The kubelet has made up the values of these variables, because a placeholder wrote no file with them. */
  readonly madeUpVariables?: readonly string[];
  /** The TCP ports that the container declares. An image without an image file listens on them. */
  readonly ports: readonly number[];
  /** The ports that its probes and hooks call. That alone opens none of them. */
  readonly probedPorts?: readonly number[];
  /** What its HTTP probes ask for. */
  readonly probedPages?: readonly ProbedPage[];
  /** The TCP ports of EXPOSE, if the container runs the usual program of a Dockerfile. */
  readonly exposedPorts?: readonly number[];
  /** No other container uses the same network. */
  readonly hasOwnNetwork?: boolean;
  readonly mounts: readonly CriMount[];
  /** Without it, the folder that the image names. */
  readonly workingDir?: string;
  /** Without it, the image decides. */
  readonly user?: CriUser;
  /** Takes the place of the image's unknown user, if the pod forbids root. */
  readonly assumedUid?: number;
  readonly isRootReadOnly?: boolean;
  /** Capabilities of Linux besides or instead of the usual ones. */
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] };
  readonly oomScoreAdjust?: number;
  /** Simplified: it was ready before a reload, so its program skips most of its start time. */
  readonly isWarm?: boolean;
  /** Its processes cannot gain rights: `allowPrivilegeEscalation: false`. */
  readonly hasNoNewPrivileges?: boolean;
  readonly security?: ContainerSecurity;
  /** The file whose content becomes the message of the container's end. */
  readonly terminationMessagePath?: string;
  /** Without such a message, the last lines of a failed container's log take its place. */
  readonly usesLogAsMessage?: boolean;
  /** The entry point has a terminal. */
  readonly tty: boolean;
  /** Clients can send input to the entry point. */
  readonly stdin: boolean;
  /** The input ends when the first client that sends some has left. */
  readonly stdinOnce: boolean;
  /** The container whose processes this one shares. Absent: it sees only its own. */
  readonly targetId?: string;
  /** The pod waits for the container's end, so a program that is not simulated in detail runs briefly and succeeds. */
  readonly runsToEnd: boolean;
  readonly isInit?: boolean;
}

/** Simplified: upstream names a path on the machine. Here the machine's kernel has the pod's volumes by name. */
export interface CriMount {
  readonly volume: string;
  readonly path: string;
  /** The image of an image volume. The runtime makes such a volume itself. */
  readonly image?: string;
  /**
   * `objects`: the files of ConfigMaps or Secrets. `shared`: an emptyDir that another container can fill. `scratch`:
   * any other emptyDir, or the pod's own fields. Absent for a disk, a folder of the node and an image.
   */
  readonly content?: 'objects' | 'shared' | 'scratch';
  readonly subPath?: string;
  readonly isReadOnly?: boolean;
}

export interface CriUser {
  readonly uid?: number;
  readonly gid?: number;
  /** Besides the groups that the image gives the user. */
  readonly groups: readonly number[];
  /** The user gets none of the image's groups. */
  readonly isOnlyInTheseGroups?: boolean;
}

export interface CriSandbox {
  readonly id: string;
  readonly config: SandboxConfig;
  readonly ip: string;
  readonly state: 'ready' | 'notready';
  readonly createdAtUs: Micros;
}

export interface CriContainer {
  readonly id: string;
  readonly sandboxId: string;
  readonly podUid: string;
  readonly name: string;
  readonly attempt: number;
  /** Full name with its tag: `docker.io/library/nginx:1.27`. */
  readonly image: string;
  /** The reference as in the pod's spec. */
  readonly userSpecifiedImage: string;
  readonly imageRef: string;
  readonly state: 'created' | 'running' | 'exited';
  readonly createdAtUs: Micros;
  readonly startedAtUs: Micros;
  readonly finishedAtUs: Micros;
  readonly exitCode: number;
  /** Completed, Error or StartError. Empty until the container has ended. */
  readonly reason: string;
  readonly message: string;
  /** What the container may use now. */
  readonly config?: ContainerResources;
}

/** What a running container uses. */
export interface CriContainerStats {
  readonly containerId: string;
  readonly podUid: string;
  readonly name: string;
  readonly startedAtUs: Micros;
  /** CPU time since its start. */
  readonly cpuUs: Micros;
  /** CPU time in the last whole window of `WINDOW_US`. Simplified: upstream, clients compute it from two answers. */
  readonly lastWindowUs: Micros;
  readonly memoryBytes: number;
}

export interface PullRequest {
  readonly image: string;
  /** The pod counts on pull secrets that give no credentials. */
  readonly lacksCredentials?: boolean;
  /** What its pull secrets have for the simulated registry. */
  readonly logins?: readonly RegistryLogin[];
}

export interface CriImage {
  /** `docker.io/library/nginx:1.27` */
  readonly name: string;
  /** `docker.io/library/nginx@sha256:…` */
  readonly ref: string;
  readonly sizeBytes: number;
  /** The user that runs the image's program. Absent: unknown. */
  readonly uid?: number;
  /** The image gives its user by name. */
  readonly userName?: string;
  /** The id of an image that a user has built. Its name may have moved on to another one. */
  readonly builtId?: string;
}

interface HttpHeader {
  readonly name: string;
  readonly value: string;
}

/** The action of a probe on a port. */
export type ProbeAction =
  | { readonly kind: 'tcp'; readonly port: number; readonly host?: string; readonly timeoutSeconds?: number }
  | { readonly kind: 'grpc'; readonly port: number; readonly service: string; readonly timeoutSeconds: number }
  | {
      readonly kind: 'http';
      readonly port: number;
      readonly path: string;
      readonly userAgent: string;
      readonly scheme: 'http' | 'https';
      readonly host?: string;
      readonly headers?: readonly HttpHeader[];
      readonly timeoutSeconds?: number;
    };

export interface ProbeResult {
  readonly success: boolean;
  readonly isWarning?: true;
  /** The result as text, in a real kubelet's words. */
  readonly output: string;
}

/** The operations with their request and reply types. */
export interface CriOperations {
  readonly Status: { readonly request: object; readonly answer: { readonly version: string } };
  readonly RunPodSandbox: { readonly request: { readonly config: SandboxConfig }; readonly answer: CriSandbox };
  readonly StopPodSandbox: { readonly request: { readonly sandboxId: string }; readonly answer: undefined };
  readonly RemovePodSandbox: { readonly request: { readonly sandboxId: string }; readonly answer: undefined };
  readonly ListPodSandboxes: { readonly request: object; readonly answer: readonly CriSandbox[] };
  readonly ListContainers: { readonly request: object; readonly answer: readonly CriContainer[] };
  readonly ListContainerStats: { readonly request: object; readonly answer: readonly CriContainerStats[] };
  readonly ListImages: { readonly request: object; readonly answer: readonly CriImage[] };
  readonly ImageStatus: { readonly request: { readonly image: string }; readonly answer: CriImage | undefined };
  readonly PullImage: { readonly request: PullRequest; readonly answer: CriImage };
  readonly RemoveImage: { readonly request: { readonly image: string }; readonly answer: undefined };
  readonly CreateContainer: {
    readonly request: { readonly sandboxId: string; readonly config: ContainerConfig };
    readonly answer: CriContainer;
  };
  readonly StartContainer: { readonly request: { readonly containerId: string }; readonly answer: CriContainer };
  readonly UpdateContainerResources: {
    readonly request: { readonly containerId: string; readonly resources: ContainerResources };
    readonly answer: CriContainer;
  };
  readonly StopContainer: {
    readonly request: { readonly containerId: string; readonly timeoutMs: number };
    readonly answer: undefined;
  };
  readonly RemoveContainer: { readonly request: { readonly containerId: string }; readonly answer: undefined };
  /** `output`: standard output and standard error together. */
  readonly ExecSync: {
    readonly request: {
      readonly containerId: string;
      readonly command: readonly string[];
      readonly timeoutMs?: number;
    };
    readonly answer: { readonly exitCode: number; readonly output: string };
  };
  /**
   * Simplified: upstream's kubelet connects to the pod itself. Here the runtime answers, because it simulates the
   * servers.
   */
  readonly Probe: {
    readonly request: { readonly containerId: string; readonly action: ProbeAction };
    readonly answer: ProbeResult;
  };
}

export type CriOperation = keyof CriOperations;

/**
 * Requests that open a session. After the reply, both sides send the messages of `api/shared/requests/session.ts`.
 * Simplified: upstream's replies name the URL of a streaming server, to which the kubelet then connects.
 */
export type CriSessionRequest =
  | ({ readonly op: 'Exec'; readonly containerId: string; readonly command: readonly string[] } & StandardStreams)
  | ({ readonly op: 'Attach'; readonly containerId: string } & StandardStreams)
  | { readonly op: 'PortForward'; readonly sandboxId: string };

/** One request. `GetContainerEvents` opens a stream of CriEvent. */
export type CriRequest =
  | { readonly [Op in CriOperation]: { readonly op: Op } & CriOperations[Op]['request'] }[CriOperation]
  | CriSessionRequest
  | { readonly op: 'GetContainerEvents' };

/** An error with its gRPC code. */
export interface CriError {
  readonly code: 'NotFound' | 'Unknown' | 'InvalidArgument' | 'AlreadyExists' | 'Unavailable' | 'DeadlineExceeded';
  readonly message: string;
}

export type CriReply<Answer> =
  { readonly ok: true; readonly value: Answer } | { readonly ok: false; readonly error: CriError };

/** A change of a sandbox or container, with its new state. */
export type CriEvent =
  | { readonly type: 'sandbox'; readonly sandbox: CriSandbox; readonly removed: boolean }
  | { readonly type: 'container'; readonly container: CriContainer; readonly removed: boolean };

/** The network address of a node's runtime. */
export function runtimeAddress(nodeName: string): string {
  return `cri/${nodeName}`;
}
