// What differs between container runtimes: names, paths, defaults, and the words of their errors. Each runtime is a
// file of data.
import type { Errno } from '../../../../unix/open-file.ts';
import type { MissingImage } from '../../images/image-catalogue.ts';
import type { ImageReference } from '../../images/image-reference.ts';
import type { CriError } from '../cri.ts';

export interface RuntimeProduct {
  /** The scheme of its container ids: `containerd://…`. */
  readonly name: 'containerd' | 'cri-o' | 'docker';
  readonly release: string;
  readonly service: {
    /** The name of its systemd unit, and a second name. */
    readonly unit: string;
    readonly alias?: string;
    /** The file in /usr/bin that the unit starts. */
    readonly program: string;
    readonly description: string;
    readonly documentation: string;
  };
  /** The process that answers the kubelet. */
  readonly process: 'containerd' | 'crio' | 'cri-dockerd';
  /** Where the kubelet and crictl reach it. */
  readonly socket: string;
  readonly configurationFile: string;
  /** What can start containers. The first one does it, unless a RuntimeClass names another. */
  readonly handlers: readonly string[];
  /** The handlers that the text of its configuration file adds. */
  addedHandlers(configuration: string): readonly string[];
  /** The name of a container's control group is `PREFIX-ID.scope`. All of them use the systemd driver. */
  readonly cgroupPrefix: string;
  /** `cpu.weight` of a container with these shares: 1024 for a request of one CPU. */
  cpuWeight(shares: number): number;
  /** A privileged container, too, sees its own control group as the root of all. */
  readonly hidesCgroupsFromPrivileged: boolean;
  /** Its pods have the sysctl `net.ipv4.ping_group_range=0 2147483647`. */
  readonly letsEveryonePing: boolean;
  /** Those of a container without settings. */
  readonly capabilities: readonly string[];
  /** The one that its nodes usually have: CRI-O runs on Red Hat's systems. */
  readonly securityModule: 'AppArmor' | 'SELinux';
  /** The profile of a container without settings. */
  readonly appArmorProfile: string;
  /** Whether pods can have `hostUsers: false`. */
  readonly supportsUserNamespaces: boolean;
  /** The commands that run containers on a node without Kubernetes. */
  readonly clients: readonly string[];
  /** These commands have the images that the kubelet pulled. */
  readonly sharesImages: boolean;
  /** Docker shows `nginx:1.27` for `docker.io/library/nginx:1.27`. */
  readonly hasShortImageNames: boolean;
  /** Before the digest in a container's `imageID`. */
  readonly imageIdPrefix: string;
  /** It starts the entry point when the container is created, so a missing command is a CreateContainerError. */
  readonly findsCommandEarly: boolean;
  /** Why an image cannot be pulled. */
  pullError(reference: ImageReference, why: MissingImage | 'no-login' | 'wrong-login'): CriError;
  /** Why a container with a profile that the node lacks is not created. */
  seccompError(container: string, path: string): string;
  /** The same for AppArmor. Absent: the container is created, but does not start. */
  appArmorError?(profile: string): string;
  handlerError(sandboxId: string, handler: string): string;
  /** What the low-level runtime says when a command does not start. */
  commandError(command: string, error: Errno): string;
  /**
   * What a client of exec sees of such a command: text on its standard error, and an exit code. Absent: an internal
   * error.
   */
  execFailure?(why: string): { readonly exitCode: number; readonly text: string };
  /** `why`: the message of the low-level runtime. */
  startFailure(containerId: string, why: string): StartFailure;
}

/** A container that could not start. */
export interface StartFailure {
  readonly exitCode: number;
  readonly reason: string;
  /** In the container's status. */
  readonly message: string;
  /** What the kubelet gets. */
  readonly answer: string;
}

/** As a Node shows it: `containerd://2.1.4`. */
export function versionText({ name, release }: RuntimeProduct): string {
  return `${name}://${release}`;
}
