// What the commands of docker and podman work with, and how they are defined. The two programs share all code, and differ in their words.
import type { Sim, Task } from '../../base/sim/sim.ts';
import type { RegistryChange } from '../../components/node/images/built/image-registry.ts';
import type { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { toBytes } from '../../unix/bytes.ts';
import type { Process } from '../../unix/program.ts';
import type { BuildCache } from './build/stage.ts';
import type { LocalContainers } from './containers/local-containers.ts';
import type { ImageStore } from './image-store.ts';

export type EngineName = 'docker' | 'podman';

/** What the user's computer gives an engine. */
export interface EngineHost {
  readonly sim: Sim;
  /** The clock by which processes wait for the CPU, if it is not that of `sim`. */
  readonly cpuClock: Sim['clock'] | undefined;
  /** That of the cluster. Undefined while none runs. */
  readonly catalogue: () => ImageCatalogue | undefined;
  /** Applies an input to the cluster. Returns false if the registry refuses it. */
  readonly change: (change: RegistryChange) => boolean;
  /** Is told the full names that the user gives to images. */
  readonly onNamed: (names: readonly string[]) => void;
}

/** One run of a command. */
export interface Call {
  readonly tool: EngineName;
  readonly host: EngineHost;
  readonly process: Process;
  readonly catalogue: ImageCatalogue;
  readonly store: ImageStore;
  readonly containers: LocalContainers;
  readonly cache: BuildCache;
  /** The values of each given flag, by its long name. */
  readonly flags: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
}

export interface DockerCommand {
  /** The first is the usual one: `images`, `image ls`. */
  readonly names: readonly string[];
  readonly summary: string;
  /** `IMAGE [COMMAND] [ARG...]`. The numbers of operands follow from it. */
  readonly operands: string;
  /** `t|tag=` has a letter and a value. With `podman:` in front, docker does not have it. */
  readonly flags: readonly string[];
  /** The words after the first operand are a command line. */
  readonly stopsAtOperand?: true;
  readonly run: (call: Call) => Task<number>;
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

export function flagValue({ flags }: Call, name: string): string | undefined {
  return flags.get(name)?.at(-1);
}

export function hasFlag(call: Call, name: string): boolean {
  return (flagValue(call, name) ?? 'false') !== 'false';
}

export function* say({ process }: Call, ...lines: readonly string[]): Task<number> {
  yield* process.print(toBytes(lines.map((line) => `${line}\n`).join('')));
  return 0;
}

export function* warn({ process }: Call, ...lines: readonly string[]): Task<void> {
  yield* process.complain(toBytes(lines.map((line) => `${line}\n`).join('')));
}

export function nowMs({ host: { sim } }: Call): number {
  return Math.floor(sim.clock.calendar.dateUs(sim.clock.nowUs) / 1000);
}

/** The 64 digits of `sha256:…`, or the first of them. */
export function digits(digest: string, length = 64): string {
  return digest.replace(/^sha256:/, '').slice(0, length);
}

/** Runs `act` for each operand, and goes on after an error, as `rm` and `stop` do. */
export function* forOperands(call: Call, act: (word: string) => Task<unknown>, podmanCode = 125): Task<number> {
  let code = 0;
  for (const word of call.operands) {
    try {
      yield* act(word);
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      yield* warn(call, error.texts[call.tool]);
      code = call.tool === 'docker' ? 1 : podmanCode;
    }
  }
  return code;
}
