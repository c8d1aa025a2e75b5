// What an administrator does to the data of members that are down: restore a backup, or delete the data of one member.
import type { Machine } from '../../base/sim/machine.ts';
import { diskCondition, setDiskCondition } from '../../base/sim/disk.ts';
import { dataOf, foundData, newestData, setData, setWiped, wipedOf } from './data.ts';
import { foundRoster, nameOf } from './roster.ts';
import type { StateMachine } from './state-machine.ts';

/**
 * Gives the members on these machines a copy of `state`, as a new cluster with new IDs. Members that were removed stay
 * out. The processes must be down. Returns the names of the members.
 */
export function restoreMembers(machines: readonly Machine[], state: StateMachine): readonly string[] {
  const { members, removed } = newestData(machines)?.roster ?? {};
  const places = machines.flatMap((machine) => {
    const data = dataOf(machine);
    const name = data?.name ?? wipedOf(machine)?.name;
    const isMember = members === undefined || members.some((member) => nameOf(member) === name);
    return name === undefined || !isMember || (data !== undefined && removed?.includes(data.raftId) === true)
      ? []
      : [{ machine, name }];
  });
  const names = places.map(({ name }) => name);
  const generation = Math.max(...machines.map(generationOf)) + 1;
  for (const { machine, name } of places) restoreMember(machine, state, { name, initialCluster: names, generation });
  return names;
}

export interface RestoreOptions {
  readonly name: string;
  readonly initialCluster: readonly string[];
  /** Members with the same list and generation form one cluster. Default: the next one on this machine. */
  readonly generation?: number;
}

/** Models `etcdutl snapshot restore` for one member. */
export function restoreMember(
  machine: Machine,
  state: StateMachine,
  { name, initialCluster, generation }: RestoreOptions,
): void {
  const roster = foundRoster(initialCluster, generation ?? generationOf(machine) + 1);
  setData(machine, foundData(name, roster, state.copy()));
  // The new files do not use the bad sector.
  if (diskCondition(machine).isCorrupt) setDiskCondition(machine, { isCorrupt: false });
}

/** Deletes the data of a member that is down. It can start again after `memberRemove` and `memberAdd`. */
export function wipeMember(machine: Machine): void {
  const data = dataOf(machine);
  if (data === undefined) return;
  const { name, roster } = data;
  setWiped(machine, {
    name,
    peers: roster.members.map(nameOf).filter((peer) => peer !== name),
    generation: roster.generation,
  });
}

function generationOf(machine: Machine): number {
  return dataOf(machine)?.roster.generation ?? wipedOf(machine)?.generation ?? 0;
}
