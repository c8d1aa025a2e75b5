// What docker and podman get from the computer, and how they fail. The two programs share all code, and differ in their
// words.
import type { Sim } from '../../base/sim/sim.ts';
import type { RegistryChange } from '../../components/node/images/built/image-registry.ts';
import type { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';

export type EngineName = 'docker' | 'podman';

export const CONTAINER_LISTS = {
  docker: '/var/lib/docker/containers.json',
  podman: '/var/lib/containers/containers.json',
} as const;
/** Each image is a file of this folder, named by its id. */
export const IMAGE_FOLDERS = { docker: '/var/lib/docker/image', podman: '/var/lib/containers/storage' } as const;
/** This file of the folder has the id for each full name. */
export const IMAGE_NAMES_FILE = 'names.json';

/** What the user's computer gives an engine. */
export interface EngineHost {
  readonly sim: Sim;
  /** The clock by which processes wait for the CPU, if it is not that of `sim`. */
  readonly cpuClock: Sim['clock'] | undefined;
  /** That of the cluster. Undefined while none runs. */
  readonly catalogue: () => ImageCatalogue | undefined;
  /** Applies an input to the cluster. Returns false if the registry refuses it. */
  readonly change: (change: RegistryChange) => boolean;
  /** The nodes of minikube or kind, which are containers of docker, as rows of `ps`. */
  readonly nodeRows?: () => readonly Readonly<Record<string, string>>[];
  /** Is told the full names that the user gives to images. */
  readonly onNamed: (names: readonly string[]) => void;
  /** Records a new container. The returned function takes its exit code. */
  readonly onContainer?: (facts: Omit<ContainerRun, 'fromUs' | 'end'>) => (code: number | undefined) => void;
}

/** What the cluster view knows of a container. Its times are those of the cluster. */
export interface ContainerRun {
  readonly name: string;
  readonly image: string;
  readonly command: string;
  readonly isAssumed: boolean;
  readonly ip: string;
  readonly ports: readonly { readonly outer: number; readonly inner: number }[];
  /** Undefined once the container is removed. */
  readonly readLog: () => string | undefined;
  readonly fromUs: number;
  /** Without a code, it has not started. */
  end: { readonly atUs: number; readonly code: number | undefined } | undefined;
}

/** Ends a command. It has the whole message of each program. */
export class EngineError extends Error {
  readonly texts: Readonly<Record<EngineName, string>>;
  readonly dockerCode: number;

  /** podman ends with 125, and begins its messages with `Error: `. */
  constructor(docker: string, podman = docker, dockerCode = 1) {
    super(docker);
    this.texts = { docker, podman: `Error: ${podman}` };
    this.dockerCode = dockerCode;
  }
}

export const DAEMON = 'Error response from daemon: ';

export function nowMs({ host: { sim } }: { readonly host: EngineHost }): number {
  return Math.floor(sim.clock.calendar.dateUs(sim.clock.nowUs) / 1000);
}

/** The 64 digits of `sha256:…`, or the first of them. */
export function digits(digest: string, length = 64): string {
  return digest.replace(/^sha256:/, '').slice(0, length);
}
