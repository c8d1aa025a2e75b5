// Makes an open connection between two machines feel the faults of their link: its data waits, or comes late.
import type { Machine } from '../../base/sim/machine.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { ClusterNetwork } from './walk-types.ts';

/** TCP sends unacknowledged data again and again. Simplified: it never gives up, and its pauses stay short. */
const RETRANSMISSION_MS = 1000;

/** The returned function is undefined while data passes at once. Otherwise its task ends when the data has passed. */
export function linkGate(
  sim: Sim,
  peer: Machine,
  { link }: ClusterNetwork,
  background: boolean,
): () => Task<void> | undefined {
  function* pass(): Task<void> {
    while (link?.(sim.machine, peer)?.isCut === true) yield* sleep(sim, RETRANSMISSION_MS, true);
    const lateUs = link?.(sim.machine, peer)?.lateUs(sim.rng) ?? 0;
    if (lateUs > 0) yield* sleep(sim, lateUs / 1000, background);
  }
  return () => (link?.(sim.machine, peer) === undefined ? undefined : pass());
}
