// A further thread of `kubelab test`: reads the same application, and plays the runs that the main thread orders.
import { on } from 'node:events';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { invariant } from '../../base/sim/invariant.ts';
import type { ProjectRequest } from '../../manifests/project/project-types.ts';
import type { NamedApplication } from '../../features/rehearsal/callers/read-application.ts';
import type { RunOrder } from '../../features/rehearsal/run/play.ts';
import { loadRehearsal } from '../../index.ts';
import { type Reads, recordedFiles, recordedGit } from './recorded-files.ts';

interface WithoutFunctions {
  readonly commandLine: undefined;
  readonly askGit: undefined;
  readonly isTracked: undefined;
}

/** A rendered chart is not plain data, so each thread renders it again. */
export interface ThreadData {
  readonly named: NamedApplication & WithoutFunctions;
  readonly reads: Reads;
  readonly previous?: { readonly request: ProjectRequest & WithoutFunctions; readonly reads: Reads } | undefined;
  readonly ignored: readonly string[];
}

export async function helpRehearsal(): Promise<void> {
  const { named, reads, previous, ignored } = workerData as ThreadData;
  const port = parentPort as MessagePort;
  const { readApplication, playerFor } = loadRehearsal();
  // These functions only word errors, which the main thread has ruled out.
  const commandLine = { nameOf: String, whyUnreadable: () => undefined };
  const old = previous && {
    request: { ...previous.request, commandLine, ...recordedGit(previous.reads) },
    files: recordedFiles(previous.reads),
  };
  const play = playerFor({
    ...readApplication({ ...named, commandLine, ...recordedGit(reads) }, recordedFiles(reads), old),
    ignored,
  });
  invariant(play !== undefined, () => 'the files have errors that the main thread has not seen');
  for await (const [order] of on(port, 'message')) port.postMessage(await play(order as RunOrder));
}
