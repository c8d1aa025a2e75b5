// Describes one container image as plain data: its tags, its size and how its program behaves.
import type { Timing } from '../../../base/sim/timing.ts';
import type { OperatorDefinition } from '../../operators/operator-definition.ts';
import type { WebhookRules } from '../../operators/webhook-rules.ts';
import type { ImageRecipe } from './built/built-image.ts';
import type { ImageData, StartCondition, VersionRange } from './conditions/condition-types.ts';

/** The parts of a cluster that can run in containers. */
export const COMPONENTS = [
  'calico-cni',
  'calico-node',
  'coredns',
  'etcd',
  'flannel',
  'dra-example-driver',
  'gateway-controller',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-proxy',
  'kube-scheduler',
  'local-path-provisioner',
  'metallb-controller',
  'metallb-speaker',
  'metrics-server',
  'storage-provisioner',
  'tigera-operator',
] as const;
/** An image is an `operator` if its file has that section. */
export type ComponentName = (typeof COMPONENTS)[number] | 'operator';

export interface ImageDefinition {
  /** Full name: `docker.io/library/nginx`. */
  readonly repository: string;
  /** Full names under which other registries serve the same image. */
  readonly aliases: readonly string[];
  /** The image has no image file, or only a placeholder's, so all of this is assumed. */
  readonly isUnlisted?: true;
  /** Its image file comes with kubelab. */
  readonly isBuiltIn?: true;
  /** The file describes only these tags, because the others hold other programs. Absent: all of them. */
  readonly describedTags?: readonly string[];
  /** What the image is under certain tags. The catalogue has applied the one that fits the tag. */
  readonly variants?: readonly ImageVariant[];
  /** The image has left its registry. The text says what to do instead, as a sentence without an end. */
  readonly withdrawn?: string;
  /** A user has built the image from a Dockerfile. The other fields then begin as those of `baseImage`. */
  readonly built?: ImageRecipe & { readonly baseImage: ImageDefinition };
  /** A Dockerfile of the user's project builds the image. Every node has it, and can also pull it. */
  readonly project?: ProjectImage;
  /** The program is a server although its `ports` are unknown, so it does not end in a Job. */
  readonly keepsRunning?: KeepsRunning;
  /** The image gives its user as this name, so the kubelet cannot verify `runAsNonRoot`. */
  readonly userName?: string;
  /** The command that gets the pod's `args`, or else `command`, as its arguments: `[kubectl]`. */
  readonly entrypoint?: readonly string[];
  /** Absent: every well-formed tag exists. */
  readonly tags?: TagRule;
  /** Bytes to pull. Absent: computed from the name. */
  readonly sizeBytes?: number;
  /** Time that the pull takes besides the download. */
  readonly extraPullMs: number;
  /** Absent: the program listens on the ports that the pod declares. */
  readonly ports?: readonly number[];
  /** Variables that move the first of `ports`. The first one that names a port counts. */
  readonly portFrom?: readonly string[];
  /**
   * The further ports on which a controller answers probes by default. Absent: they are unknown, so kubelab guesses
   * that the pod's probes are right.
   */
  readonly healthPorts?: readonly number[];
  /** The pages that the real controller serves without a login. A probe of any other page is only assumed to pass. */
  readonly healthPaths?: readonly { readonly port: number; readonly paths: readonly string[] }[];
  /** The `ports` that expect TLS. */
  readonly tlsPorts: readonly number[];
  /** `tcp`: the program does not speak HTTP. */
  readonly protocol: 'http' | 'tcp';
  /**
   * The server that the program is, with its first arguments: `[nginx]`. Absent: it has one page, or speaks an unknown
   * protocol.
   */
  readonly server?: readonly string[];
  /** The part of the cluster that the program is. */
  readonly component?: ComponentName;
  /** What the program does through the Kubernetes API. */
  readonly operator?: OperatorDefinition;
  /**
   * An option such as `--providers.kubernetesgateway`. With it, `server` and `component` both run. Without it, neither
   * does.
   */
  readonly onlyWith?: string;
  /** How the program answers as a webhook. Absent: it allows every request. */
  readonly webhookRules?: WebhookRules;
  /**
   * The response to `GET /`. The program replaces `{pod}`, `{image}`, `{version}`, `{path}`, `{ip}`, `{client}` and
   * `{services}`.
   */
  readonly page?: string;
  /** The real program has other pages than `page`, and may answer with another status. */
  readonly hasAssumedPages?: true;
  readonly routes: readonly ImageRoute[];
  /** Commands that the real image lacks, but the scripts of its file need. They stand outside the PATH. */
  readonly scriptTools?: readonly string[];
  /**
   * Mount paths and variables that configure the program. If a pod uses one, the program also opens the ports that the
   * pod declares.
   */
  readonly configuredBy: readonly string[];
  /** Patterns of the files whose lines count as options in its conditions. */
  readonly optionFiles?: readonly string[];
  /** Time from the start until the ports are open. */
  readonly startMs: number;
  /** The times of the image's unknown programs, if the cluster sets them. */
  readonly timing?: Timing;
  /** Memory that the program needs. A lower memory limit kills it. */
  readonly memoryBytes: number;
  /** The CPU time that the program needs for an HTTP request. */
  readonly requestMs: number;
  /** The line that the program prints for each request that `page` or `routes` answer. */
  readonly requestLog?: string;
  /** Files that the program creates at its start. If it cannot, it ends with an error. */
  readonly writes: readonly NeededWrite[];
  /** The situations in which the program exits at its start, or listens only on 127.0.0.1. */
  readonly conditions?: readonly StartCondition[];
  readonly data?: ImageData;
  /** The image's VOLUME folders. Each container gets an empty one, unless its pod mounts a volume at the same path. */
  readonly volumes?: readonly string[];
  /** Commands that the image does not have, each with the command to use instead, or ''. */
  readonly lacks?: Readonly<Record<string, string>>;
  /** What differs in some versions. The catalogue has applied those that fit the tag. */
  readonly versions?: readonly VersionChange[];
  readonly logs: readonly LogEntry[];
  /** Absent: the program runs until it is stopped. */
  readonly exit?: ImageExit;
  /** How the program reacts to SIGTERM. `ignored`: only SIGKILL ends it. */
  readonly stop: 'ignored' | { readonly afterMs: number; readonly code: number; readonly logs?: readonly string[] };
  /** The program exits unless the pod sets at least one of these variables. */
  readonly requiredEnv?: { readonly anyOf: readonly string[]; readonly exit: ImageExit };
  /** Commands that start the image's own program: `nginx`, `redis-server`. */
  readonly executables: readonly string[];
  /** Other commands of the image that run to completion: `redis-cli`. */
  readonly tools: readonly string[];
  /** The base system, which provides further commands. */
  readonly contents: ImageContents;
  /**
   * What a pod's `args` mean without a `command`: options of the program, or the command itself (an image without entry
   * point).
   */
  readonly args: 'options' | 'command';
  /**
   * What runs if the pod gives no command, for an image without entry point: `[sh]`. Absent: the program that the other
   * fields describe.
   */
  readonly command?: readonly string[];
  /**
   * The files that matter for users, by absolute path. Those that begin with `#!` can be executed. A path that ends
   * with `/` is a folder for all users.
   */
  readonly files: Readonly<Record<string, string>>;
  /** The folder in which commands begin. Absent: `/`. */
  readonly workingDir?: string;
  /** The user and group that run the program. Absent: unknown. */
  readonly user?: { readonly uid: number; readonly gid: number };
  /** Users besides those of the base system, each with a group of the same name and number: `nginx:101`. */
  readonly accounts: readonly string[];
  /**
   * How `ps` shows the program, and then its worker processes: `nginx: worker process`. The last account runs the
   * workers.
   */
  readonly processes: readonly string[];
  /** Variables that the image sets. */
  readonly env: Readonly<Record<string, string>>;
  /** With a terminal the program waits for input instead of exiting. */
  readonly interactive: boolean;
}

export interface ProjectImage {
  /** The full name, with its tag. */
  readonly name: string;
  /** From the top of the project. */
  readonly dockerfile: string;
  /** No file of the project builds it under exactly this name and tag. */
  readonly isNameGuessed?: true;
  /**
   * `server`: that of its base. `command`: that of the Dockerfile. `unbuilt`: a placeholder that knows nothing of the
   * Dockerfile.
   */
  readonly runs: 'server' | 'command' | 'placeholder' | 'unbuilt';
  /** The Dockerfile and the copied Python files, if they are in UTF-16. From the top of the project. */
  readonly utf16Files?: readonly string[];
  readonly gaps?: SourceGaps;
  /** ENTRYPOINT and CMD. */
  readonly command: readonly string[];
  /** Neither the Dockerfile nor its base has an ENTRYPOINT, so a pod's `args` replace the whole command. */
  readonly lacksEntrypoint?: true;
  /** As `lacks`, but judged only by the text of the Dockerfile. Only warnings use it. */
  readonly probablyLacks?: Readonly<Record<string, string>>;
  /** The script of package.json that `command` runs. Only warnings use it. */
  readonly script?: string;
  /** Those of EXPOSE, or else those that the command or a variable names. */
  readonly ports: readonly number[];
  /** The program may also listen there, judging by its source code and its base. */
  readonly otherPorts: readonly number[];
  /** The command or the source code confirms `ports`, and only a variable of the pod can change them. */
  readonly hasFixedPorts: boolean;
  /** The port that the source code uses without the variable PORT. */
  readonly defaultPort?: number;
}

/** What the manifests expect of an image, but its source code doesn't have. */
export interface SourceGaps {
  /** The code has `route`, but none of the probed `unknownPaths`. */
  readonly health?: { readonly route: string; readonly unknownPaths: readonly string[] };
  /** As the containers' commands name them. */
  readonly scripts: readonly string[];
}

export interface VersionChange extends VersionRange {
  readonly env: Readonly<Record<string, string>>;
  readonly lacks: Readonly<Record<string, string>>;
  readonly volumes: readonly string[] | undefined;
  /** Replaces `user` and `userName` of the image. */
  readonly user: ImageDefinition['user'];
  readonly userName: string | undefined;
}

export interface ImageVariant {
  readonly tags: readonly string[];
  readonly image: ImageDefinition;
}

/** A path of the image's server, with a fixed answer or a shell script that prints one. */
export interface ImageRoute {
  readonly path: string;
  /** Absent: it answers every method. */
  readonly method?: string;
  /** Absent: 200. */
  readonly status?: number;
  /** The content type. */
  readonly type: string;
  /** A route has either this or `text`. */
  readonly script?: string;
  /** With `{pod}`, `{path}`, `{ip}` and `{client}`. */
  readonly text?: string;
}

export interface KeepsRunning {
  /** It keeps running only with one of these arguments. Empty: with any. */
  readonly with: readonly string[];
  /** Arguments with which it ends. */
  readonly unless: readonly string[];
  /** In an init container it is assumed to have a configuration that makes it end. */
  readonly endsAsInit: boolean;
}

export interface TagRule {
  /** Only these tags exist, and the other fields don't count. */
  readonly exact?: readonly string[];
  /** The newest known releases, one for each format: `1.31.4`, `v3.1.0`. */
  readonly newest: readonly string[];
  /** The last release of each older line: `1.27.5` is what the tag `1.27` means. */
  readonly lines: readonly string[];
  /** Every tag is a version with three numbers, so there is no `latest`. */
  readonly onlyReleases?: boolean;
  /** Other parts that tags may have between hyphens: `stable`, `perl`. */
  readonly words: readonly string[];
}

export interface NeededWrite {
  readonly path: string;
  /** The last line of the log. `{path}`, `{code}` and `{reason}` are replaced: `30` and `Read-only file system`. */
  readonly error: string;
  /** The same if root may not give the file to another user, because the container has lost the capability CHOWN. */
  readonly ownerError?: string;
}

/** Whether the program finds a file at its start, and may write it. */
export interface FileState {
  readonly path: string;
  readonly is: 'missing' | 'readOnly' | 'writable';
}

export interface LogEntry {
  readonly afterMs: number;
  readonly everyMs?: number;
  /** The line appears only if a file is in this state. */
  readonly when?: FileState;
  /** The line appears only while the data folder is new. */
  readonly isSetUp?: true;
  /**
   * May contain `{pod}` and the time in one of these formats: `{iso}`, `{slashed}`, `{redis}`, `{date}`, `{apache}`,
   * `{postgres}`.
   */
  readonly line: string;
}

export interface ImageExit {
  readonly afterMs: number;
  readonly code: number;
  /** Last line of the log. */
  readonly message?: string;
}

/** `any`: the commands are unknown, so every command exists. `none`: the image has only its program, no shell. */
export type ImageContents = 'any' | 'none' | 'busybox' | 'debian';

/** Whether the real image may have any file, besides those of its definition. */
export function hasUnknownFiles({ contents, project, built }: ImageDefinition): boolean {
  return contents === 'any' || (built === undefined ? project !== undefined : built.unknowns.places.length > 0);
}
