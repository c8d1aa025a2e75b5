// Defines a command of docker and podman, and what one run of it works with.
import type { Task } from '../../base/sim/sim.ts';
import type { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { toBytes } from '../../unix/bytes.ts';
import type { Process } from '../../unix/program.ts';
import type { BuildCache } from './build/stage.ts';
import type { LocalContainers } from './containers/local-containers.ts';
import { EngineError, type EngineHost, type EngineName } from './engine.ts';
import type { ImageStore } from './image-store.ts';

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
  /** The operands that the flag `--all` stands for. */
  readonly all?: (call: Call) => readonly string[];
  readonly run: (call: Call) => Task<number>;
}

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
