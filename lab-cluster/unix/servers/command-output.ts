// Runs a command for a server, and collects what it prints.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes, Process } from '../program.ts';

export interface CommandOutput {
  readonly code: number;
  readonly output: Bytes;
}

export function* outputOf(
  worker: Process,
  argv: readonly Bytes[],
  environment?: ReadonlyMap<Bytes, Bytes>,
  /** The command prints this last, so a background job that keeps the pipe open isn't waited for. */
  endMark?: Bytes,
): Task<CommandOutput> {
  const { reader, writer } = worker.system.createPipe();
  const descriptors = new Map([
    [1, writer],
    [2, writer],
  ]);
  const started = worker.start(argv, { descriptors, ...(environment === undefined ? {} : { environment }) });
  if (!started.ok) return { code: 127, output: `exec: "${argv[0]}": executable file not found in $PATH\n` };
  let output = '';
  for (let part = yield* reader.read(); part !== ''; part = yield* reader.read()) {
    output += part;
    if (endMark !== undefined && part.includes(endMark)) break;
  }
  return { code: yield* started.value.wait(), output };
}
