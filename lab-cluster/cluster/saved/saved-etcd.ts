// Saves which members etcd has, and gives each of them the saved data again.
import { stampResourceVersion } from '../../components/apiserver/storage/storage.ts';
import { foundData, newestData, setData, setWiped } from '../../components/etcd/data.ts';
import { foundRoster, nameOf, type Roster } from '../../components/etcd/roster.ts';
import { type SavedData, stateFrom } from '../../components/etcd/saved-data.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { addMemberMachine } from '../wiring/control-plane-programs.ts';
import { JOINS_ETCD, type Machines, memberName } from '../wiring/machines.ts';

/** The name among the saved files. */
export const ETCD_MEMBERS = 'etcd members';

interface SavedMembers {
  /** The number of machines that run nothing but a member, without those that were added later. */
  readonly ownMachines: number;
  /** The members that the machines run, whether they are in the roster or not. */
  readonly processes: readonly string[];
  readonly roster: Roster;
}

export function saveMembers({ etcd, controlPlanes }: Machines): Readonly<Record<string, string>> {
  const roster = newestData(etcd)?.roster;
  const ownMachines = etcd.filter(
    (machine) => !controlPlanes.includes(machine) && !machine.disk.has(JOINS_ETCD),
  ).length;
  if (
    roster === undefined ||
    (ownMachines === 0 && etcd.length === 1 && roster.members.length === 1 && roster.generation === 0)
  )
    return {};
  return {
    [ETCD_MEMBERS]: JSON.stringify({ ownMachines, processes: etcd.map(memberName), roster } satisfies SavedMembers),
  };
}

/** The `etcdMembers` with which a saved cluster ran. Undefined if etcd had no machines of its own. */
export function savedMemberCount(files: Readonly<Record<string, string>> | undefined): number | undefined {
  return parse(files?.[ETCD_MEMBERS])?.ownMachines || undefined;
}

/**
 * Call this before any process starts. With other machines than those that were saved, their members form a new
 * cluster, as after a restore. Simplified: every member gets all saved data, also one that lagged.
 */
export function loadMembers(machines: Machines, saved: SavedData, text: string | undefined, nowUs: Micros): void {
  const { etcd } = machines;
  const members = parse(text);
  if (members?.ownMachines === etcd.length) for (const name of members.processes) addMemberMachine(machines, name);
  const names = etcd.map(memberName);
  const isSame = members?.processes.join() === names.join();
  const roster = isSame
    ? members.roster
    : foundRoster(names, members === undefined ? 0 : members.roster.generation + 1);
  const state = stateFrom(saved, stampResourceVersion, nowUs);
  const position = { term: Math.max(1, saved.term), index: Math.max(1, saved.index) };
  const last = etcd.at(-1);
  for (const machine of etcd) {
    const name = memberName(machine);
    const hasStarted = roster.members.some((member) => member.name === name);
    if (hasStarted) setData(machine, foundData(name, roster, machine === last ? state : state.copy(), position));
    else setWiped(machine, { name, peers: roster.members.map(nameOf), generation: roster.generation });
  }
}

function parse(text: string | undefined): SavedMembers | undefined {
  return text === undefined ? undefined : (JSON.parse(text) as SavedMembers);
}
