// Entry point of the web worker: runs a cluster in a browser, for vscode.dev and for tests in Chromium.
import { LabHost } from './lab-host.ts';
import type { Platform } from './pace.ts';
import type { LabRequest } from './protocol.ts';

/** Runs callbacks without a delay. Browsers delay timers, but not messages, and messages that are already waiting come first. */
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

const scope = self as unknown as DedicatedWorkerGlobalScope;
const host = new LabHost((message) => scope.postMessage(message), platform, { keepsSpares: true });
scope.onmessage = (event: MessageEvent<LabRequest>) => void host.receive(event.data);
