// The services around a cluster that a fault has taken away.
import { slot } from './machine.ts';
import type { Sim } from './sim.ts';

export type Outage = 'registry' | 'cluster DNS' | 'upstream DNS';

type Place = Pick<Sim, 'surroundings'>;

const SLOT = 'outages';

export function isOut({ surroundings }: Place, service: Outage): boolean {
  return (surroundings.get(SLOT) as Set<Outage> | undefined)?.has(service) === true;
}

/** The returned function ends the outage. */
export function beginOutage({ surroundings }: Place, service: Outage): () => void {
  const outages = slot(surroundings, SLOT, () => new Set<Outage>());
  outages.add(service);
  return () => void outages.delete(service);
}
