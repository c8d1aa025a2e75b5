// Gives the member in a static pod the data of its --data-dir. So a restored directory brings the old state back, an
// empty one starts an empty etcd, and the earlier directory still has the earlier data.
import { stampResourceVersion } from '../../components/apiserver/storage/storage.ts';
import { etcdLine } from '../../components/control-plane/running/program-log.ts';
import {
  DATA_FOLDERS,
  DATABASE_FILE,
  type FolderMark,
  LOG_FILE,
  markText,
  readMark,
} from '../../components/etcd-api/data-folder.ts';
import { loadEtcdApi } from '../../components/etcd-api/load-etcd-api.ts';
import { dataOf, type EtcdData, setData } from '../../components/etcd/data.ts';
import { restoreMember, wipeMember } from '../../components/etcd/restore.ts';
import { type SavedData, saveData, stateFrom } from '../../components/etcd/saved-data.ts';
import type { ComponentContainer } from '../../components/node/runtime/component-types.ts';
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { type Machines, memberName } from './machines.ts';

interface Folders {
  /** The id of the directory whose data the member has now. Undefined at the first start, also of a saved cluster. */
  current: string | undefined;
  /** The data of directories that the member has used before. Simplified: a saved cluster does not have them. */
  readonly earlier: Map<string, EtcdData>;
  /** The last restore on this machine. Members that restore the same database continue it. */
  restore: Restore | undefined;
}

interface Restore {
  /** The same for all members of the new cluster. */
  readonly signature: string;
  readonly generation: number;
  readonly revision: number;
}

/** While the members are restored one by one, the others go on writing. */
const REVISION_MARGIN = 100_000;
const PURGE_US = 30_000_000;
export const NO_DATA: SavedData = {
  revision: 1,
  term: 1,
  index: 1,
  leases: { lastId: 0, leases: [] },
  whole: true,
  keys: [],
};

export function flagOf({ argv }: ComponentContainer, name: string): string | undefined {
  return [...argv.join(' ').matchAll(new RegExp(` --${name}[= ](\\S+)`, 'g'))].at(-1)?.[1];
}

/** Call this before the member starts. Returns why it cannot start. */
export function openDataFolder(sim: Sim, machines: Machines, container: ComponentContainer): string | undefined {
  const { machine } = sim;
  const folders = foldersOf(machine);
  const folder = flagOf(container, 'data-dir') ?? (container.variable('ETCD_DATA_DIR') || '/default.etcd');
  const place = container.mounted(folder);
  const read = (file: string): string | undefined => {
    const content = place?.files.readFile(`${place.path}/${file}`);
    return content?.ok === true ? content.value : undefined;
  };
  const log = read(LOG_FILE);
  const mark: FolderMark | undefined = log === undefined ? { id: sim.rng.uuid() } : readMark(log);
  if (mark === undefined) return 'failed to open WAL: walpb: crc mismatch';
  if (mark.id === folders.current) return undefined;
  const present = dataOf(machine);
  const earlier = folders.earlier.get(mark.id);
  if (folders.current !== undefined || mark.restoredFor !== undefined) {
    const problem =
      earlier === undefined ? found(sim, machines, mark, read(DATABASE_FILE)) : returnTo(sim, machines, earlier);
    if (problem !== undefined) return problem;
    if (folders.current !== undefined && present !== undefined) folders.earlier.set(folders.current, present);
    folders.earlier.delete(mark.id);
  }
  folders.current = mark.id;
  if (place === undefined) return undefined;
  const above = [...place.path.matchAll(/[^/]+/g)].map((part) => place.path.slice(0, part.index + part[0].length));
  for (const each of [...above, ...DATA_FOLDERS.map((inner) => `${place.path}/${inner}`)])
    place.files.makeFolder(each, 0o700);
  place.files.writeFile(`${place.path}/${LOG_FILE}`, markText({ id: mark.id }));
  endWithout(sim, container, folder);
  return undefined;
}

/**
 * A member looks for old files every 30 s, and ends if their directory is gone. Until then it works with its open
 * files.
 */
function endWithout(sim: Sim, container: ComponentContainer, dataFolder: string): void {
  const folder = `${dataFolder}/member/snap`;
  const inodeOf = (path: string): number | undefined => {
    const place = container.mounted(path);
    const facts = place?.files.facts(place.path);
    return facts?.ok === true ? facts.value.inode : undefined;
  };
  const [first, snapshots] = [inodeOf(dataFolder), inodeOf(folder)];
  const check = (): void => {
    const place = container.mounted(folder);
    // A container's mount follows a directory that is renamed on the machine.
    const isMoved = inodeOf(dataFolder) !== first && snapshots !== undefined && place?.volume.has(snapshots) === true;
    if (place === undefined || isMoved || inodeOf(folder) !== undefined)
      return void sim.clock.after(PURGE_US, true, check);
    container.print(
      etcdLine(sim, 'fatal', 'failed to purge snap db file', `open ${folder}: no such file or directory`),
    );
    container.ended(sim.startedBy, 1);
  };
  sim.clock.after(PURGE_US, true, check);
}

/** The member's next start takes the data that the machine has then, whatever its directory. */
export function forgetDataFolders(machine: Machine): void {
  foldersOf(machine).current = undefined;
  foldersOf(machine).earlier.clear();
}

function foldersOf({ disk }: Machine): Folders {
  return slot(disk, 'etcd folders', () => ({ current: undefined, earlier: new Map(), restore: undefined }));
}

function returnTo(sim: Sim, machines: Machines, earlier: EtcdData): undefined {
  const revision = newestRevision(machines);
  setData(sim.machine, earlier);
  const saved = earlier.roster.members.length === 1 ? saveData([sim.machine]) : undefined;
  if (saved !== undefined)
    begin(sim, machines, { ...saved, revision: Math.max(saved.revision, revision + 1) }, [sim.name]);
}

/** For a directory that this member has never used. */
function found(
  sim: Sim,
  machines: Machines,
  { restoredFor = [] }: FolderMark,
  database: string | undefined,
): string | undefined {
  if (database === undefined && machines.etcd.length > 1) {
    wipeMember(sim.machine);
    return undefined;
  }
  const isAlone = restoredFor.length < 2;
  const names = isAlone ? [sim.name] : restoredFor.map((host) => memberAt(machines, host)).sort();
  if (!names.includes(sim.name))
    return `--initial-cluster of the restore has no peer URL of this machine, ${sim.machine.address}`;
  let saved = NO_DATA;
  try {
    if (database !== undefined) saved = loadEtcdApi().savedDataOf(loadEtcdApi().readSnapshot(database), sim);
  } catch (error) {
    return `failed to open database: ${(error as Error).message}`;
  }
  begin(sim, machines, saved, names);
  return undefined;
}

/**
 * Simplified: the revision never goes back, as if every restore had --bump-revision and --mark-compacted. After a real
 * restore without them, the caches of all components stay stale until these are restarted.
 */
function begin(sim: Sim, machines: Machines, saved: SavedData, names: readonly string[]): void {
  const { machine } = sim;
  const signature = `${names.join()} ${saved.revision} ${saved.keys.length}`;
  const own = foldersOf(machine).restore?.generation ?? 0;
  const begun = machines.etcd
    .map((each) => foldersOf(each).restore)
    .find((each) => each?.signature === signature && each.generation > own);
  const generations = machines.etcd.flatMap((each) => [
    dataOf(each)?.roster.generation ?? 0,
    foldersOf(each).restore?.generation ?? 0,
  ]);
  const restore = begun ?? {
    signature,
    generation: Math.max(...generations) + 1,
    revision: Math.max(saved.revision, newestRevision(machines) + (machines.etcd.length > 1 ? REVISION_MARGIN : 1)),
  };
  foldersOf(machine).restore = restore;
  const state = stateFrom({ ...saved, revision: restore.revision }, stampResourceVersion, sim.clock.nowUs);
  restoreMember(machine, state, { name: sim.name, initialCluster: names, generation: restore.generation });
}

function newestRevision({ etcd }: Machines): number {
  return Math.max(0, ...etcd.map((machine) => dataOf(machine)?.state.store.revision ?? 0));
}

function memberAt({ etcd }: Machines, host: string): string {
  const machine = etcd.find(({ name, address }) => host === name || host === address);
  return machine === undefined ? host : memberName(machine);
}
