// A lab in the caller's thread, for the tests of users. It calls webhooks on this computer, and keeps no past.
import { COMPACTION_INTERVAL_MS } from '../../index.ts';
import { HttpsServing } from '../https-serving.ts';
import type { LabExtras } from '../lab-extras.ts';
import { LabHost } from '../lab-host.ts';
import type { Lab } from '../lab.ts';
import type { LabOptions } from '../methods/start-options.ts';
import { createSecret, nodePlatform } from './platform.ts';
import { callLoopback } from './ports/loopback-call.ts';

const historyLimits = { inputLimit: { count: 0, bytes: 0 }, compactionIntervalMs: COMPACTION_INTERVAL_MS };
/** The date begins this much earlier, because the start skips time and the date never goes back. */
const START_MS = 60_000;
const SETTLE_LIMIT_MS = 120_000;

export function createLabForTests(extras: LabExtras, onFailure?: (failure: string) => void): Lab {
  return new LabHost(
    (message) => {
      if ('event' in message && message.event === 'state' && message.state.failure !== '')
        onFailure?.(message.state.failure);
    },
    nodePlatform,
    {
      callLoopback,
      createSecret,
      historyLimits,
      hidesBoot: true,
      ...extras,
      clusterOptions: { calendarMs: Date.now() - START_MS, ...extras.clusterOptions },
    },
  ).lab;
}

/** Resolves when the new cluster is idle, so that no test sees the writes of its start. */
export async function startToIdle(lab: Lab, options: LabOptions): Promise<void> {
  await lab.start({ ...options, timeOfDay: true, paused: true });
  await lab.runFast(SETTLE_LIMIT_MS, ({ idle }) => idle);
  // Tests compare timestamps with their own clock. The date jumps only by whole seconds, so the cluster runs for the
  // rest.
  const behindMs = (): number => Math.max(0, lab.platform.dateMs() - lab.cluster.dateMs);
  lab.cluster.apply({ type: 'clock', forwardSeconds: Math.floor(behindMs() / 1000) });
  await lab.runFast(behindMs(), () => false);
  lab.pace.set({ paused: false });
}

/** Afterwards no port, call or timer keeps the process alive. */
export async function closeLab(lab: Lab): Promise<void> {
  lab.end('stop() was called');
  await lab.feature(HttpsServing).end();
}
