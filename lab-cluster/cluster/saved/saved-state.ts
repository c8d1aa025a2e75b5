// Saves and loads the lasting state of a cluster: etcd's data, the keys on the control plane's disk, the volumes of
// pods, and the clock. A loaded cluster behaves like a real one whose machines were all switched off and on: processes
// start, and kubelets start the containers.
import { installedRelease } from '../../api/shared/releases/process-release.ts';
import { saveData, type SavedData, saveHistory } from '../../components/etcd/saved-data.ts';
import { BACKUPS, loadBackups, saveBackups, UNDOS } from '../faults/backups.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Machines } from '../wiring/machines.ts';
import {
  CONTROL_PLANE_NODES,
  loadControlPlane,
  loadRoles,
  ROLES,
  saveControlPlane,
  saveRoles,
} from './saved-control-plane.ts';
import { ETCD_MEMBERS, loadMembers, saveMembers } from './saved-etcd.ts';
import { loadMachines, MACHINES, saveMachines } from './saved-machines.ts';
import { IMAGES, loadImages, saveImages } from './saved-images.ts';
import { BALANCERS, loadBalancers, saveBalancers } from './saved-balancers.ts';
import { isSavedLog, loadLogs } from './saved-logs.ts';
import { loadPods, SAME_PODS } from './saved-pods.ts';
import { loadRecords, PROCESS_RECORDS, STAND_INS_READ } from './saved-records.ts';
import { INSTALLED_RELEASE, saveMachineReleases, saveRelease } from './saved-release.ts';
import { isVolumeName, loadVolumes, saveVolumes } from './saved-volumes.ts';
import type { LostFiles, SavedVolumes } from '../../unix/files/saved-entries.ts';

/** The name of the steady traffic among the saved files. `saved-traffic.ts` reads it once the cluster has its parts. */
export const TRAFFIC = 'steady traffic';
/** The same for `saved-registry.ts`. */
export const PUSHED_IMAGES = 'pushed images';

export interface SavedState {
  readonly timeUs: Micros;
  /**
   * How often the cluster has started, including the first time. Each start has its own seed; otherwise random names
   * would repeat.
   */
  readonly starts: number;
  readonly etcd: SavedData;
  /** Texts on the control plane's disk, such as the key that signs tokens, and facts about machines and disks. */
  readonly files: Readonly<Record<string, string>>;
  /** The files in volumes and on nodes. They are always complete, even if `etcd` has only changes. */
  readonly volumes: SavedVolumes;
  readonly lostFiles?: LostFiles;
}

/**
 * `all` adds what a cluster can continue without: etcd's old revisions and alarms, pulled images, and the addresses of
 * pods.
 */
export type Extent = 'newest' | 'all';

/**
 * Returns all state, or with `since` only what has changed in etcd after that revision. Undefined before etcd has ever
 * started.
 */
export function saveState(
  kernel: Kernel,
  machines: Machines,
  starts: number,
  since: number | undefined,
  extent: Extent,
): SavedState | undefined {
  const { controlPlane } = machines;
  const etcd = saveData(machines.etcd, since);
  if (etcd === undefined) return undefined;
  const history = extent === 'all' ? saveHistory(machines.etcd, etcd, since) : undefined;
  const files: Record<string, string> = {};
  for (const [name, content] of controlPlane.disk) if (typeof content === 'string') files[name] = content;
  const { files: volumeFacts, volumes } = saveVolumes(machines);
  return {
    volumes,
    timeUs: kernel.nowUs,
    starts,
    etcd: history === undefined ? etcd : { ...etcd, history },
    files: {
      ...files,
      ...saveRelease(installedRelease(kernel)),
      ...saveMachineReleases(machines.nodes, installedRelease(kernel)),
      ...saveMachines(machines),
      ...saveControlPlane(machines),
      ...saveRoles(machines),
      ...saveMembers(machines),
      ...volumeFacts,
      ...saveBackups(kernel),
      ...saveBalancers(machines),
      ...(extent === 'all' && { [SAME_PODS]: '' }),
      ...saveImages(machines, extent === 'all' ? 'all' : 'built'),
    },
  };
}

/** Call this before any process starts. */
export function loadState(kernel: Kernel, machines: Machines, saved: SavedState): void {
  loadControlPlane(machines, saved.files[CONTROL_PLANE_NODES]);
  kernel.advanceTo(saved.timeUs);
  loadMachines(machines, saved.files[MACHINES]);
  loadRoles(machines, saved.files[ROLES]);
  const { controlPlane } = machines;
  for (const [name, content] of Object.entries(saved.files)) {
    if (
      ![
        MACHINES,
        CONTROL_PLANE_NODES,
        ROLES,
        ETCD_MEMBERS,
        BACKUPS,
        UNDOS,
        IMAGES,
        PUSHED_IMAGES,
        TRAFFIC,
        BALANCERS,
        SAME_PODS,
        PROCESS_RECORDS,
        STAND_INS_READ,
      ].includes(name) &&
      !name.startsWith(INSTALLED_RELEASE) &&
      !isSavedLog(name) &&
      !isVolumeName(name)
    )
      controlPlane.disk.set(name, content);
  }
  loadVolumes(machines, saved);
  loadImages(machines, saved.files[IMAGES]);
  loadBalancers(machines, saved.files[BALANCERS]);
  loadPods(machines, saved);
  loadLogs(machines, saved.files);
  loadRecords(kernel, saved.files);
  loadBackups(kernel, saved.files);
  loadMembers(machines, saved.etcd, saved.files[ETCD_MEMBERS], saved.timeUs);
}

/** The seed for the n-th start of a cluster. */
export function seedOfStart(seed: number, starts: number): number {
  return starts <= 1 ? seed : (seed + Math.imul(starts - 1, 0x9e3779b1)) >>> 0;
}
