// Entry point of the web worker: runs a cluster in a browser, for the page and VS Code for the web.
import { hexOf } from '../base/text/byte-text.ts';
import { createFileClient } from '../manifests/sources/file-requests.ts';
import { editorFiles } from './browser/editor-files.ts';
import { holdFolder } from './browser/held-folder.ts';
import { LabHost } from './lab-host.ts';
import type { Platform } from './pace.ts';
import type { LabRequest } from './protocol.ts';
import { storedClusters } from './stored/stored-cluster.ts';
import { startWarmUp } from './warm-up.ts';
import type { WorkerSetup } from './worker-start.ts';

/**
 * Runs callbacks without a delay. Browsers delay timers, but not messages, and messages that are already waiting come
 * first.
 */
const soon = new MessageChannel();
const queue: (() => void)[] = [];
soon.port1.onmessage = () => queue.shift()?.();

const platform: Platform = {
  nowMs: () => performance.now(),
  dateMs: () => Date.now(),
  after: (ms, act) => {
    if (ms > 0) {
      const timer = setTimeout(act, ms);
      return () => clearTimeout(timer);
    }
    let cancelled = false;
    queue.push(() => {
      if (!cancelled) act();
    });
    soon.port2.postMessage(null);
    return () => {
      cancelled = true;
    };
  },
};

const scope = self as unknown as DedicatedWorkerGlobalScope & { readonly kubelabWorker?: WorkerSetup };
const { warmsUp = false, keepsClusters = false } = scope.kubelabWorker ?? {};
const files = createFileClient((request) => scope.postMessage(request));
const host = new LabHost((message) => scope.postMessage(message), platform, {
  createSecret: () => hexOf(crypto.getRandomValues(new Uint8Array(32))),
  ...editorFiles(files.service),
  keepsSpares: true,
  ...(keepsClusters && { openSaved: storedClusters(holdFolder, platform) }),
});
const noteRequest = warmsUp ? startWarmUp(platform) : undefined;
scope.onmessage = ({ data }: MessageEvent<LabRequest>) => {
  noteRequest?.(data);
  if (!files.receive(data)) void host.receive(data);
};
