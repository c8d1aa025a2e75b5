// The main thread of `kubelab serve`. It only prints and waits for signals, because Node cannot handle a signal in a
// thread that is busy.
import { createRequire } from 'node:module';
import type * as Threads from 'node:worker_threads';
import { END_SIGNALS } from '../../host/node/end-signals.ts';
import { handleOutputFailures } from '../../host/node/output-failures.ts';
import { terminalOutput as output } from '../../host/node/terminal-output.ts';
import type { Leftover, ServerMessage, ServerOrder } from './messages.ts';

/**
 * After a signal, the thread counts as stuck if it is silent for this long. Docker kills a container after ten seconds.
 */
const SILENCE_MS = 5_000;
/** A thread cannot be terminated in the middle of some of V8's own functions. */
const TERMINATE_MS = 1_000;
const STUCK =
  'warning: the simulation did not respond, so it was stopped without saving again. With --data, all acknowledged writes are kept';

/**
 * Runs the server in a thread of `script`, and sets the exit code. `removeLeftovers` is only called if that thread
 * fails or is stuck.
 */
export function superviseServer(
  script: string,
  words: readonly string[],
  removeLeftovers: (all: readonly Leftover[]) => Promise<void>,
): void {
  handleOutputFailures();
  process.exitCode = 1;
  // Other commands should not wait for this module to load.
  const { Worker } = createRequire(script)('node:worker_threads') as typeof Threads;
  const worker = new Worker(script, { workerData: { serve: words } satisfies ServerOrder });
  const leftovers: Leftover[] = [];
  let silence: NodeJS.Timeout | undefined;
  let isAbandoned = false;

  const abandon = async (line: string, exitCode: number): Promise<void> => {
    if (isAbandoned) return;
    isAbandoned = true;
    output.err(line);
    const timeout = new Promise<false>((resolve) => setTimeout(resolve, TERMINATE_MS, false));
    const hasEnded = await Promise.race([worker.terminate().then(() => true), timeout]);
    await removeLeftovers(leftovers);
    // A normal exit would wait for the thread.
    if (!hasEnded) process.kill(process.pid, 'SIGKILL');
    process.exitCode = exitCode;
  };

  for (const signal of END_SIGNALS) {
    process.on(signal, () => {
      worker.postMessage('end');
      silence ??= setTimeout(() => void abandon(STUCK, 0), SILENCE_MS).unref();
    });
  }
  worker.on('message', (message: ServerMessage) => {
    if (message.type === 'heartbeat') silence?.refresh();
    else if (message.type === 'leftover') leftovers.push(message.leftover);
    else output[message.type](message.line);
  });
  worker.on('error', (error: Error) => void abandon(`error: the cluster has stopped: ${error.message}`, 1));
  worker.on('exit', (exitCode) => {
    clearTimeout(silence);
    if (!isAbandoned) process.exitCode = exitCode;
  });
}
