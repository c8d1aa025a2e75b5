// What a subcommand of kubeadm is, and what it can use while it runs.
import type { Release } from '../../api/shared/releases/release.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { CommandError } from '../../base/text/commands/command-error.ts';
import type { CommandNode } from '../../base/text/commands/tree.ts';
import type { Flag as PlainFlag } from '../../base/text/commands/typed-flags.ts';
import type { Process } from '../../unix/program.ts';

export interface ByRelease {
  /** Absent if all releases of kubeadm have it. */
  readonly isIn?: ((kubeadm: Release) => boolean) | undefined;
}

export interface Subcommand extends ByRelease, Pick<CommandNode, 'name' | 'aliases' | 'summary'> {
  /** As the help shows them: `[token]`. Absent: the command takes none. */
  readonly operands?: string;
  /** By their long names, without dashes. The subcommands have them, too. */
  readonly flags?: Flags;
  readonly subcommands?: readonly Subcommand[];
  /** Ends with `fail(…)` on an error. Absent: one of the subcommands is required. */
  readonly run?: (call: Call) => Task<void>;
}

export type Flags = Readonly<Record<string, Flag>>;

interface Flag extends ByRelease, Pick<PlainFlag, 'type' | 'short' | 'default'> {
  /** Absent: the real kubeadm knows the flag, but it has no effect here. kubeadm then says so. */
  readonly help?: string;
}

/** One run of kubeadm. All texts are text, not bytes. */
export interface Call {
  readonly process: Process;
  /** `sim.machine` is the machine on which kubeadm runs. */
  readonly sim: Sim;
  /** The cause of requests to the API server. */
  readonly ctx: Context;
  /** Of this kubeadm. */
  readonly release: Release;
  readonly operands: readonly string[];
  /** The names of the flags on the command line. */
  readonly given: readonly string[];
  /** The value of a flag, its default, or `''`. */
  flag(name: string): string;
  /** The values of a flag of the type `strings`. */
  list(name: string): readonly string[];
  isOn(name: string): boolean;
  isGiven(name: string): boolean;
  /** Prints each line to standard output. */
  say(...lines: readonly string[]): Task<void>;
  /** Prints each line to standard error. */
  warn(...lines: readonly string[]): Task<void>;
  /** Prints a warning as klog does, or with the level `I` a remark. `place`: the source file and line in Kubernetes. */
  logWarning(place: string, text: string, level?: 'I' | 'W'): Task<void>;
  readFile(path: string): string | undefined;
  /** Also makes the missing folders. Fails as kubeadm does if the file cannot be written. The default mode is 0o600. */
  writeFile(path: string, text: string, mode?: number): void;
}

/** Ends kubeadm, which prints `error: ` and the message. */
export function fail(message: string, exitCode = 1): never {
  throw new CommandError(message, exitCode);
}
