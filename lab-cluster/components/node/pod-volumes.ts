// The volumes of the pods on a machine. The kubelet fills them, and containers mount them.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { type Payload, type PayloadFile, writeAtomically } from '../../unix/files/atomic-writer.ts';
import { LateVolume } from '../../unix/files/late-volume.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import type { Volume } from '../../unix/files/volume.ts';
import type { Bytes } from '../../unix/open-file.ts';
import { DiskVolume, FILES_SLOT } from './disk-volume.ts';
import { makeFolders } from './make-folders.ts';
import type { CriMount } from './runtime/cri.ts';
import type { AttachedDisk } from './storage-driver.ts';
import { openHostFiles, SAVED_SLOT } from './saved-host-files.ts';

export interface PodVolume {
  /** Made when a container first needs its files. So a volume that no process reads costs next to nothing. */
  readonly volume: Volume;
  /** The folder or file of `volume` that the pod gets. Empty: all of it. */
  readonly path: Bytes;
  /** Containers cannot write to volumes whose content the kubelet replaces. */
  readonly isReadOnly: boolean;
  /** As `mount` prints them. */
  readonly source: Bytes;
  readonly type: Bytes;
  /** It shows an image, and the real image may have files that are missing here. */
  readonly hasUnknownFiles?: boolean;
  /** The name of an attached volume in the node's status. */
  readonly uniqueName?: string;
  /** From the annotation `pv.beta.kubernetes.io/gid`. The pod's processes join this group. */
  readonly gid?: number;
}

/**
 * By `uid/name`: the pod's uid and the volume's name. They survive the kubelet, the container runtime and a reboot, but
 * not the pod.
 */
export function podVolumes(machine: Machine): Map<string, PodVolume> {
  return slot(machine.disk, 'podVolumes', () => new Map());
}

export function freezeSubPaths(machine: Machine, podUid: string, mounts: readonly CriMount[]): void {
  for (const mount of mounts) {
    const volume = mount.subPath === undefined ? undefined : podVolumes(machine).get(`${podUid}/${mount.volume}`);
    if (volume instanceof FilledVolume) volume.freezeFor(mount);
  }
}

/** Volumes in memory are lost when their machine is switched off. */
export function loseVolumesInMemory(machine: Machine): void {
  const volumes = podVolumes(machine);
  for (const [key, { type }] of [...volumes]) if (type === 'tmpfs') volumes.delete(key);
}

export const CONFIGURATION_FILE = '/var/lib/kubelet/config.yaml';
export const STATIC_POD_PATH = '/etc/kubernetes/manifests';

/**
 * False if the machine's files are as installed, and nothing has needed them as a file system. `host-reader.ts` reads
 * them in any case.
 */
export function hasHostFiles({ disk }: Machine): boolean {
  return disk.has(FILES_SLOT) || disk.has(SAVED_SLOT);
}

/** The files of the machine itself, which logins and `hostPath` volumes show. */
export function hostFiles(machine: Machine): Volume {
  return slot(machine.disk, FILES_SLOT, () => openHostFiles(machine));
}

/** What the files of the machine itself take on its disk, besides the installed ones. */
export function hostFileBytes(machine: Machine): number {
  return hasHostFiles(machine) ? hostFiles(machine).ownBytes : 0;
}

/**
 * The file system on an attached disk. It is made at the first use, and takes the whole disk. With the layout `folder`,
 * it stands for a volume of a provisioner such as minikube's, which is empty and open to all users.
 */
export function diskFiles({ contents, sizeBytes }: AttachedDisk, layout?: string): Volume {
  const volume = slot(contents, FILES_SLOT, () => {
    const made = new DiskVolume({ maxBytes: sizeBytes });
    if (layout === 'folder') return withRoot(made, 0o777, undefined);
    filesOf(made, { nowS: 0 }).makeFolder('/lost+found', 0o700);
    return made;
  });
  if (volume.maxBytes !== sizeBytes) (volume as { maxBytes: number }).maxBytes = sizeBytes;
  return volume;
}

export interface EmptyDirOptions {
  readonly isInMemory: boolean;
  readonly maxBytes: number | undefined;
  readonly group: number | undefined;
}

/** Writing fails beyond `maxBytes`. */
export class EmptyDir implements PodVolume {
  readonly path = '';
  readonly isReadOnly = false;
  readonly source: Bytes;
  readonly type: Bytes;
  readonly options: EmptyDirOptions;
  #volume: DiskVolume | undefined;

  constructor(options: EmptyDirOptions) {
    this.options = options;
    this.source = options.isInMemory ? 'tmpfs' : '/dev/vda1';
    this.type = options.isInMemory ? 'tmpfs' : 'ext4';
  }

  /** False until a container needs its files. */
  get isUsed(): boolean {
    return this.#volume !== undefined;
  }

  /** What its files take on the machine's disk. */
  get diskBytes(): number {
    return this.options.isInMemory ? 0 : (this.#volume?.ownBytes ?? 0);
  }

  get volume(): DiskVolume {
    const { isInMemory, maxBytes, group } = this.options;
    this.#volume ??= withRoot(
      new DiskVolume({ isInMemory, ...(maxBytes === undefined ? {} : { maxBytes }) }),
      isInMemory ? 0o1777 : 0o777,
      group,
    );
    return this.#volume;
  }
}

export interface FilledVolumeOptions {
  /** The kubelet writes ConfigMaps to the disk, everything else to memory. */
  readonly isInMemory: boolean;
  readonly group: number | undefined;
  /** Empty folders for the volumes that are mounted inside this one. They hide files of the same name. */
  readonly mountPoints?: readonly Bytes[];
}

/** The files of a ConfigMap, a Secret, a projected or a downwardAPI volume. */
export class FilledVolume implements PodVolume {
  readonly path = '';
  readonly isReadOnly = true;
  readonly source: Bytes;
  readonly type: Bytes;
  readonly #makeSim: () => Sim;
  #sim: Sim | undefined;
  readonly #group: number | undefined;
  readonly #mountPoints: readonly Bytes[] | undefined;
  #payload: Payload;
  #hasFailed = false;
  #volume: LateVolume | undefined;
  #frozen: WeakMap<object, Payload> | undefined;

  /** `makeSim` is called when the files are first needed. Those of most pods never are. */
  constructor(makeSim: () => Sim, payload: Payload, { isInMemory, group, mountPoints }: FilledVolumeOptions) {
    this.#makeSim = makeSim;
    this.#payload = payload;
    this.#group = group;
    // Most volumes have none, and an empty list for each would take memory.
    this.#mountPoints = mountPoints?.length ? mountPoints : undefined;
    this.source = isInMemory ? 'tmpfs' : '/dev/vda1';
    this.type = isInMemory ? 'tmpfs' : 'ext4';
  }

  /**
   * Few containers read their token, and signing it is slow. So the files are written at their first use, with the date
   * of the first mount.
   */
  get volume(): Volume {
    if (this.#volume !== undefined) return this.#volume;
    const write = this.#planWrite();
    return (this.#volume = new LateVolume((volume) => {
      withRoot(volume, this.type === 'tmpfs' ? 0o1777 : 0o777, this.#group);
      for (const point of this.#mountPoints ?? []) makeFolders(filesOf(volume, { nowS: 0 }), `/${point}`);
      write(volume);
    }));
  }

  /**
   * A mount with `subPath` keeps the files of its container's start, even if no process reads them until much later.
   */
  freezeFor(mount: object): void {
    (this.#frozen ??= new WeakMap()).set(mount, this.#payload);
  }

  seenBy(mount: object): FilledVolume {
    const payload = this.#frozen?.get(mount);
    if (payload === undefined || hasSameFiles(payload, this.#payload)) return this;
    const options = { isInMemory: this.type === 'tmpfs', group: this.#group, mountPoints: this.#mountPoints ?? [] };
    return new FilledVolume(() => (this.#sim ??= this.#makeSim()), payload, options);
  }

  fileAt(path: Bytes): PayloadFile | undefined {
    return this.#payload.get(path);
  }

  pathsChangedBy(payload: Payload): readonly Bytes[] {
    const paths = new Set([...this.#payload.keys(), ...payload.keys()]);
    return [...paths].filter((path) => !isSameFile(this.#payload.get(path), payload.get(path)));
  }

  holds(payload: Payload): boolean {
    return hasSameFiles(this.#payload, payload);
  }

  /** Replaces the files, all at once. */
  fill(payload: Payload): void {
    if (this.#volume !== undefined && !this.#hasFailed && hasSameFiles(this.#payload, payload)) return;
    this.#payload = payload;
    if (this.#volume === undefined) return;
    this.#volume.catchUp();
    this.#planWrite()(this.#volume);
  }

  #planWrite(): (volume: Volume) => void {
    const { clock, rng } = (this.#sim ??= this.#makeSim());
    const nowS = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
    const payload = this.#payload;
    return (volume) => {
      const written = writeAtomically(volume, payload, { nowS, rng });
      this.#hasFailed = !written.ok;
      if (written.ok && written.value && this.#group !== undefined)
        giveToGroup(volume, '', this.#group, nowS, READ_ONLY);
    };
  }
}

function hasSameFiles(one: Payload, other: Payload): boolean {
  for (const [path, file] of one) if (!isSameFile(file, other.get(path))) return false;
  return one.size === other.size;
}

function isSameFile(one: PayloadFile | undefined, other: PayloadFile | undefined): boolean {
  return one === other || (one?.content === other?.content && one?.mode === other?.mode);
}

const SET_GROUP = 0o2000;
const READ_WRITE = 0o660;
/** For volumes whose content the kubelet replaces. */
const READ_ONLY = 0o440;

/**
 * Lets a group use everything in a folder, and gives it what is made there later. `rights`: those that the group gets
 * at least.
 * Models changeFilePermission of pkg/volume/volume_linux.go.
 */
export function giveToGroup(volume: Volume, folder: Bytes, gid: number, nowS: number, rights = READ_WRITE): void {
  const files = filesOf(volume, { nowS });
  const path = folder === '' ? '/' : folder;
  const facts = files.linkFacts(path);
  if (!facts.ok) return;
  files.changeOwner(path, { gid }, 'link');
  if (facts.value.type === 'link') return;
  const isFolder = facts.value.type === 'folder';
  files.changeMode(path, facts.value.mode | rights | (isFolder ? SET_GROUP | 0o110 : 0));
  const names = isFolder ? files.list(path) : undefined;
  for (const name of names?.ok === true ? names.value : [])
    giveToGroup(volume, path === '/' ? `/${name}` : `${path}/${name}`, gid, nowS, rights);
}

/** Models SetVolumeOwnership of pkg/volume/volume_linux.go. */
function withRoot<Made extends Volume>(volume: Made, mode: number, group: number | undefined): Made {
  const files = filesOf(volume, { nowS: 0 });
  files.changeMode('/', group === undefined ? mode : mode | SET_GROUP);
  if (group !== undefined) files.changeOwner('/', { gid: group });
  return volume;
}
