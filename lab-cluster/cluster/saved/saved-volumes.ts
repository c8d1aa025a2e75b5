// Saves what pods have written on disks of the cloud provider and on the nodes' own disks, as texts, and loads it again.
import { attachedDisks, type CloudDisk, disksOf } from '../../components/cloud/disks.ts';
import { isSavedFiles, loadFiles, MAX_SAVED_BYTES, saveFiles, type SavedFiles } from '../../components/node/saved-files.ts';
import type { Machines } from '../wiring/machines.ts';
import { hasTooManyHostFiles, SAVED_SLOT, saveHostFiles } from '../../components/node/saved-host-files.ts';
import { type DiskVolume, FILES_SLOT } from '../../components/node/disk-volume.ts';

/** The texts have these prefixes among the saved files. */
export const DISK = 'disk/';
export const NODE = 'node/';

interface SavedDisk {
  readonly zone: string;
  readonly sizeBytes: number;
  readonly attachedTo: readonly string[];
  /** Absent if no pod has used the disk, or if it has too much on it. */
  readonly files?: SavedFiles;
}

export function saveVolumes({ cloud, workers, nodes }: Machines): Readonly<Record<string, string>> {
  const saved: Record<string, string> = {};
  for (const [name, { zone, sizeBytes, contents }] of disksOf(cloud)) {
    const attachedTo = workers.filter((worker) => attachedDisks(worker).has(name)).map((worker) => worker.name);
    const files = saveFiles(contents);
    const facts = JSON.stringify({ zone, sizeBytes, attachedTo } satisfies SavedDisk);
    saved[`${DISK}${name}`] = files === undefined ? facts : `${facts.slice(0, -1)},"files":${files}}`;
  }
  for (const node of nodes) {
    const files = saveHostFiles(node);
    if (files !== undefined) saved[`${NODE}${node.name}`] = files;
  }
  return saved;
}

/** The names of the disks and nodes whose files `saveVolumes` leaves out. */
export function disksTooLarge({ cloud, nodes }: Machines): readonly string[] {
  const isTooLarge = ({ contents }: CloudDisk): boolean =>
    ((contents.get(FILES_SLOT) as DiskVolume | undefined)?.usedBytes ?? 0) > MAX_SAVED_BYTES;
  return [...[...disksOf(cloud).values()].filter(isTooLarge), ...nodes.filter(hasTooManyHostFiles)].map(({ name }) => name);
}

/** Returns whether the text is one of a volume. */
export function loadVolume({ cloud, workers, nodes }: Machines, key: string, text: string): boolean {
  if (key.startsWith(NODE)) {
    const node = nodes.find(({ name }) => name === key.slice(NODE.length));
    const files: unknown = JSON.parse(text);
    if (node !== undefined && isSavedFiles(files)) node.disk.set(SAVED_SLOT, files);
    return true;
  }
  if (!key.startsWith(DISK)) return false;
  const name = key.slice(DISK.length);
  const { zone, sizeBytes, attachedTo, files } = JSON.parse(text) as SavedDisk;
  const disk: CloudDisk = { name, zone, sizeBytes, contents: new Map() };
  if (files !== undefined) loadFiles(disk.contents, files, sizeBytes);
  disksOf(cloud).set(name, disk);
  for (const worker of workers) if (attachedTo.includes(worker.name)) attachedDisks(worker).set(name, disk);
  return true;
}
