// How a program asks for a file of the real internet. Only the network of the user's computer passes such a request on.
import type { Task } from '../base/sim/sim.ts';
import type { DownloadRequest, DownloadResult, Fetching } from './download-types.ts';
import type { Process } from './program.ts';

export const ONLY_THE_COMPUTER =
  'Nodes, pods and containers never reach the real internet. Download the file at the prompt of your computer, and copy it with scp or kubectl cp.';

/** Ask the simulated internet first. */
export function* download(process: Process, request: DownloadRequest): Task<DownloadResult> {
  const { network } = process.system;
  if (network.download !== undefined) return yield* network.download(request, process.pid);
  return { ok: false, reason: 'off', sentence: ONLY_THE_COMPUTER };
}

export function* runFetching<T>(process: Process, work: Fetching<T>): Task<T> {
  let step = work.next();
  while (step.done !== true) step = work.next(yield* download(process, step.value));
  return step.value;
}
