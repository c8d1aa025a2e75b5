// What containerd knows of the simulated processes that run in containers, such as kube-proxy, and what they know of
// their container.
import type { ReviewCheck } from '../../operators/answer-review.ts';
import type { OperatorDefinition } from '../../operators/operator-definition.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { Volume } from '../../../unix/files/volume.ts';
import type { Process } from '../../../unix/program.ts';
import type { ComponentName } from '../images/image-definition.ts';
import type { CriSandbox, ProbeAction } from './cri.ts';

/** Starts the processes of components. The composition root knows them. */
export interface ComponentHost {
  /** Whether the component has a task in a container of this pod. Otherwise the container is an ordinary one. */
  isNeeded(component: ComponentName, sandbox: CriSandbox): boolean;
  /**
   * Undefined if the component runs already where it can run only once, such as a second kube-proxy in the network of
   * its node.
   */
  start(component: ComponentName, container: ComponentContainer): ComponentProcess | undefined;
  /** Runs kubectl as a process of a container. `sim` is the container's, and `cause` gives the cause of a request. */
  readonly runKubectl: (process: Process, sim: Sim, cause: () => Context) => Task<number>;
}

export interface ComponentProcess {
  /** Ends it if it runs. */
  end(cause: Context): void;
  /** It will not start again, so nothing needs to show that it is down. */
  forget(): void;
}

interface MountedPath {
  readonly volume: Volume;
  readonly files: Files;
  readonly path: string;
  readonly isReadOnly: boolean;
  /** The same file on the machine, if the volume is a `hostPath`. */
  readonly hostPath: string | undefined;
}

export interface ComponentSocket {
  /** `0.0.0.0`: every address. */
  readonly address: string;
  readonly port: number;
  readonly isTls: boolean;
  /** A probe succeeds for these paths. Without them, it succeeds for all. */
  readonly paths?: readonly string[];
  /** The HTTP status for the other paths. */
  readonly otherStatus?: number;
  /** A gRPC probe succeeds for these services. */
  readonly grpcServices?: readonly string[];
}

/** What a component knows of its container. */
export interface ComponentContainer {
  readonly sandbox: CriSandbox;
  /** The start of the container. */
  readonly cause: Context;
  /** How long the program starts before it does any work. */
  readonly startMs: number;
  /** The section of its image file. */
  readonly operator: OperatorDefinition | undefined;
  /** Its command line. */
  readonly argv: readonly string[];
  readonly imageTag: string;
  /** The value of an environment variable. Empty if it is not set. */
  variable(name: string): string;
  /** Reads a file of a volume. Undefined if it does not exist. */
  readFile(path: string): string | undefined;
  /** The files of the volume that a path is in, and the path among them. Undefined if it is in no volume. */
  mounted(path: string): MountedPath | undefined;
  /** Replaces the ports of its image, for probes and for lists of sockets. */
  listen(sockets: readonly ComponentSocket[]): void;
  /** Writes a line to the container's log. */
  readonly print: (line: string) => void;
  /** Prints and records what is not simulated. */
  reportLimit(text: string): void;
  /** Lets the probes of the container fail. `fail` gives the output of a failure, or undefined. */
  readonly failProbes: (fail: (action: ProbeAction) => string | undefined) => void;
  /** Lets the webhook of the container deny objects that the rules of its image allow. */
  readonly checkReviews: (check: ReviewCheck) => void;
  /** Call this when the process has ended. */
  ended(cause: Context, exitCode: number): void;
}
