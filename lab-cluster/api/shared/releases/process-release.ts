// Which release a simulated process runs. Processes of one cluster differ while it is upgraded.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Micros, Sim } from '../../../base/sim/sim.ts';
import { BASE_RELEASE, type Release } from './release.ts';

const SLOT = 'release';
const RUNS = 'releases of processes';

/** By process, oldest first. Of several runs with the same version, it has the first instant and the last gates. */
type Runs = Map<string, { readonly fromUs: Micros; release: Release }[]>;

export function setInstalledRelease({ surroundings }: Pick<Sim, 'surroundings'>, release: Release): void {
  surroundings.set(SLOT, release);
}

/** What the cluster was created with. An upgrade does not change it. */
export function installedRelease({ surroundings }: Pick<Sim, 'surroundings'>): Release {
  return (surroundings.get(SLOT) as Release | undefined) ?? BASE_RELEASE;
}

export function setMachineRelease({ disk }: Machine, release: Release): void {
  disk.set(SLOT, release);
}

/** What a node was installed with: the cluster's release when the machine was added. An upgrade does not change it. */
export function machineRelease({ disk }: Machine): Release {
  return (disk.get(SLOT) as Release | undefined) ?? BASE_RELEASE;
}

/** A process calls it first, with the release of its image or program file and with its feature gates. */
export function runAs({ memory, surroundings, name, clock }: Sim, release: Release): void {
  memory.set(SLOT, release);
  const all = slot<Runs>(surroundings, RUNS, () => new Map());
  const runs = all.get(name) ?? [];
  const last = runs.at(-1);
  if (last?.release.version === release.version) last.release = release;
  else all.set(name, [...runs, { fromUs: clock.nowUs, release }]);
}

/** For observers. Undefined if the process has never called `runAs`. */
export function releaseOfProcess(
  { surroundings }: Pick<Sim, 'surroundings'>,
  name: string,
  timeUs = Infinity,
): Release | undefined {
  const runs = (surroundings.get(RUNS) as Runs | undefined)?.get(name);
  return runs?.findLast(({ fromUs }, index) => index === 0 || fromUs <= timeUs)?.release;
}

export function releaseOf(sim: Pick<Sim, 'memory' | 'surroundings'>): Release {
  return (sim.memory.get(SLOT) as Release | undefined) ?? installedRelease(sim);
}
