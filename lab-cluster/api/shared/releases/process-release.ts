// Which release a simulated process runs. Processes of one cluster differ while it is upgraded.
import type { Sim } from '../../../base/sim/sim.ts';
import { BASE_RELEASE, type Release } from './release.ts';

const SLOT = 'release';

export function setInstalledRelease({ surroundings }: Pick<Sim, 'surroundings'>, release: Release): void {
  surroundings.set(SLOT, release);
}

/** What the cluster was created with. An upgrade does not change it. */
export function installedRelease({ surroundings }: Pick<Sim, 'surroundings'>): Release {
  return (surroundings.get(SLOT) as Release | undefined) ?? BASE_RELEASE;
}

/** A process calls it first, with the release of its image or program file and with its feature gates. */
export function runAs({ memory }: Pick<Sim, 'memory'>, release: Release): void {
  memory.set(SLOT, release);
}

export function releaseOf(sim: Pick<Sim, 'memory' | 'surroundings'>): Release {
  return (sim.memory.get(SLOT) as Release | undefined) ?? installedRelease(sim);
}
