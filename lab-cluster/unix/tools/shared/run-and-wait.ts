// Runs a command for another tool: find, xargs, env, time.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, StartOptions } from '../../program.ts';
import type { ToolIo } from '../../text/tool-io.ts';

/** Returns the exit code: 127 if there is no such program, 126 if it cannot run. */
export function* runAndWait(io: ToolIo, argv: readonly Bytes[], options?: StartOptions): Task<number> {
  yield* io.flush();
  const child = io.process.start(argv, options);
  if (child.ok) return yield* child.value.wait();
  yield* io.complain(`${argv[0]}: ${errorText(child.error)}`);
  return child.error === 'ENOENT' ? 127 : 126;
}

/** Becomes another program. Returns only if it cannot start. */
export function* become(io: ToolIo, argv: readonly Bytes[], environment?: ReadonlyMap<Bytes, Bytes>): Task<number> {
  yield* io.flush();
  const error = yield* io.process.exec(argv, environment);
  yield* io.complain(`can't execute '${argv[0]}': ${errorText(error)}`);
  return error === 'ENOENT' ? 127 : 126;
}
