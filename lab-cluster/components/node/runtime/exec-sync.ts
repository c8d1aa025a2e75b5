// Runs a command in a container to its end, for probes and lifecycle hooks.
// Models containerd's internal/cri/server/container_execsync.go.
import type { Context, Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { toText } from '../../../unix/bytes.ts';
import type { Attempt, Bytes, OpenFile } from '../../../unix/open-file.ts';
import { emptyInput } from './client-streams.ts';
import { openSystem } from './container-systems.ts';
import type { CriOperations, CriReply } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { hexIdentifier } from './identifier.ts';
import { whenServing } from './unix-processes.ts';

/** The kubelet reads no more of a command's output. */
const MAX_OUTPUT_BYTES = 10 * 1024;

type ExecSync = CriOperations['ExecSync'];

export function* execSync(
  daemon: Daemon,
  request: ExecSync['request'],
  ctx: Context,
): Task<CriReply<ExecSync['answer']>> {
  const { containerId, command, timeoutMs } = request;
  const system = openSystem(daemon, containerId);
  if (system === undefined)
    return { ok: false, error: { code: 'NotFound', message: `container "${containerId}" is not running` } };
  // Only probes have a timeout. Their commands stand for the program's own health check.
  if (timeoutMs !== undefined && daemon.table.containers.get(containerId)?.fault === 'fail')
    return { ok: true, value: { exitCode: 1, output: '' } };
  system.expectPrograms(command);
  yield* whenServing(daemon.sim, system, ctx);
  let output: Bytes = '';
  const collect: OpenFile = {
    ...emptyInput,
    *write(bytes): Task<Attempt<number>> {
      output = (output + bytes).slice(0, MAX_OUTPUT_BYTES);
      return { ok: true, value: bytes.length };
    },
  };
  const end = new Promised<number | 'timeout'>();
  const descriptors = new Map([
    [0, emptyInput],
    [1, collect],
    [2, collect],
  ]);
  const started = system.run(command, descriptors, (code) => end.settle(code));
  if (!started.ok)
    return {
      ok: false,
      error: {
        code: 'Unknown',
        message: execErrorText(
          `${containerId} ${ctx.span}`,
          daemon.product.commandError(command[0] ?? '', started.error),
        ),
      },
    };
  const timer =
    timeoutMs === undefined
      ? undefined
      : daemon.sim.clock.after(timeoutMs * 1000, ctx.background, () => end.settle('timeout'));
  const result = yield* end.wait();
  timer?.cancel();
  if (result !== 'timeout') return { ok: true, value: { exitCode: result, output: toText(output) } };
  system.signal(started.value.pid, 'KILL');
  return { ok: false, error: { code: 'DeadlineExceeded', message: 'context deadline exceeded' } };
}

/** `seed` makes the id of the failed process. */
function execErrorText(seed: string, startError: string): string {
  const why = `OCI runtime exec failed: exec failed: unable to start container process: ${startError}`;
  return `failed to exec in container: failed to start exec "${hexIdentifier(`exec ${seed}`)}": ${why}`;
}
