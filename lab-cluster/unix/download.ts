// How a program asks for a file of the real internet. Only the network of the user's computer passes such a request on.
import type { Task } from '../base/sim/sim.ts';
import { httpsFormOf, noteOnHttpsForm } from '../base/text/https-form.ts';
import type { DownloadRequest, DownloadResult, Fetching } from './download-types.ts';
import type { Process } from './program.ts';

export const ONLY_THE_COMPUTER =
  'Nodes, pods and containers never reach the real internet. Download the file at the prompt of your computer, and copy it with scp or kubectl cp.';

/** Ask the simulated internet first. */
export function* download(process: Process, request: DownloadRequest): Task<DownloadResult> {
  const { network } = process.system;
  if (network.download === undefined) return { ok: false, reason: 'off', sentence: ONLY_THE_COMPUTER };
  const url = yield* overHttps(process, request.url);
  return yield* network.download({ ...request, url }, process.pid);
}

/** The address that a download uses. The user reads that it differs. */
export function* overHttps(
  process: Process,
  url: string,
  program = process.argv[0]?.replace(/.*\//, '') ?? '',
): Task<string> {
  const secure = httpsFormOf(url);
  if (secure !== url) yield* process.complain(`kubelab: ${noteOnHttpsForm(program)}\n`);
  return secure;
}

export function* runFetching<T>(process: Process, work: Fetching<T>): Task<T> {
  let step = work.next();
  while (step.done !== true) step = work.next(yield* download(process, step.value));
  return step.value;
}
