// Cuts the lab off from this computer until its worker ends: it opens no port, and calls none. For the cluster of a
// link.
import { HttpsServing } from '../https-serving.ts';
import type { Lab } from '../lab.ts';
import { LocalPorts } from '../local-ports.ts';
import { defineMethod } from './method.ts';

export const isolate = defineMethod({ name: 'isolate', params: {}, run: isolateLab });

export async function isolateLab(lab: Lab): Promise<null> {
  lab.isIsolated = true;
  lab.feature(LocalPorts).reachServices(false);
  await lab.feature(HttpsServing).end();
  return null;
}
