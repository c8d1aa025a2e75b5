// Lets the tabs that VS Code restores after a reload wait for the cluster that they show.
import type { LiveStore } from '../kube/live-store.ts';
import { definitionsPlural } from '../kube/resources.ts';
import type { LabClient } from './lab-client.ts';

const LOOK_MS = 50;
/** A cluster whose API server is down may never list them. */
const DEFINITIONS_MS = 2000;

/**
 * `continued` is that of `Activities`. Afterwards the custom kinds are known too. It starts no cluster, and never
 * fails.
 */
export async function untilClusterIsBack(continued: Promise<unknown>, lab: LabClient, store: LiveStore): Promise<void> {
  await continued.catch(() => undefined);
  for (
    let waitedMs = 0;
    lab.isRunning && !store.isListed(definitionsPlural) && waitedMs < DEFINITIONS_MS;
    waitedMs += LOOK_MS
  )
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
}
