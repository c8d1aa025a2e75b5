// Saves and loads all volumes: the disks of the cloud provider, the nodes' own disks, and the emptyDir volumes of pods.
import { attachedDisks, type CloudDisk, disksOf } from '../../components/cloud/disks.ts';
import { DiskVolume, FILES_SLOT } from '../../components/node/disk-volume.ts';
import { EmptyDir, type EmptyDirOptions, podVolumes } from '../../components/node/pod-volumes.ts';
import { loadFiles, saveFiles, writeEntries } from '../../components/node/saved-files.ts';
import type { SavedFiles, SavedVolumes } from '../../unix/files/saved-entries.ts';
import { SAVED_SLOT, saveHostFiles } from '../../components/node/saved-host-files.ts';
import type { Machines } from '../wiring/machines.ts';

/** The names of volumes begin with these. An emptyDir's name continues with the pod's uid and the name in its spec. */
const DISK = 'disk/';
export const NODE = 'node/';
export const EMPTY_DIR = 'emptyDir/';

interface SavedDisk {
  readonly zone: string;
  readonly sizeBytes: number;
  readonly attachedTo: readonly string[];
}

interface SavedEmptyDir {
  readonly node: string;
  readonly options: EmptyDirOptions;
}

interface VolumesAndFacts {
  /** The JSON of each `SavedDisk` and `SavedEmptyDir`, under the name of its volume. */
  readonly files: Readonly<Record<string, string>>;
  /** A volume that was never written to is absent. */
  readonly volumes: SavedVolumes;
}

export function saveVolumes({ cloud, workers, nodes }: Machines): VolumesAndFacts {
  const files: Record<string, string> = {};
  const volumes: Record<string, SavedFiles> = {};
  for (const [name, { zone, sizeBytes, contents }] of disksOf(cloud)) {
    const attachedTo = workers.filter((worker) => attachedDisks(worker).has(name)).map((worker) => worker.name);
    files[DISK + name] = JSON.stringify({ zone, sizeBytes, attachedTo } satisfies SavedDisk);
    const volume = contents.get(FILES_SLOT);
    const saved = volume instanceof DiskVolume ? saveFiles(volume) : undefined;
    if (saved !== undefined) volumes[DISK + name] = saved;
  }
  for (const node of nodes) {
    const own = saveHostFiles(node);
    if (own !== undefined) volumes[NODE + node.name] = own;
    for (const [key, dir] of podVolumes(node)) {
      if (!(dir instanceof EmptyDir) || !dir.isUsed) continue;
      const saved = saveFiles(dir.volume) ?? [];
      // The first entry is the folder itself.
      if (saved.length <= 1) continue;
      files[EMPTY_DIR + key] = JSON.stringify({ node: node.name, options: dir.options } satisfies SavedEmptyDir);
      volumes[EMPTY_DIR + key] = saved;
    }
  }
  return { files, volumes };
}

export function isVolumeName(name: string): boolean {
  return name.startsWith(DISK) || name.startsWith(EMPTY_DIR);
}

export function loadVolumes(machines: Machines, { files, volumes }: VolumesAndFacts): void {
  for (const node of machines.nodes) {
    const saved = volumes[NODE + node.name];
    if (saved !== undefined) node.disk.set(SAVED_SLOT, saved);
  }
  for (const [name, text] of Object.entries(files)) {
    if (name.startsWith(DISK))
      loadDisk(machines, name.slice(DISK.length), JSON.parse(text) as SavedDisk, volumes[name]);
    if (name.startsWith(EMPTY_DIR))
      loadEmptyDir(machines, name.slice(EMPTY_DIR.length), JSON.parse(text) as SavedEmptyDir, volumes[name]);
  }
}

function loadDisk(
  { cloud, workers }: Machines,
  name: string,
  { zone, sizeBytes, attachedTo }: SavedDisk,
  files?: SavedFiles,
): void {
  const disk: CloudDisk = { name, zone, sizeBytes, contents: new Map() };
  if (files !== undefined) loadFiles(disk.contents, files, sizeBytes);
  disksOf(cloud).set(name, disk);
  for (const worker of workers) if (attachedTo.includes(worker.name)) attachedDisks(worker).set(name, disk);
}

function loadEmptyDir(
  { nodes }: Machines,
  key: string,
  { node, options }: SavedEmptyDir,
  files: SavedFiles = [],
): void {
  const machine = nodes.find(({ name }) => name === node);
  if (machine === undefined) return;
  const dir = new EmptyDir(options);
  writeEntries(dir.volume, files);
  podVolumes(machine).set(key, dir);
}
