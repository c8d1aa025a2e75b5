// Saves and loads the lasting state of a cluster: etcd's data, the keys on the control plane's disk, the volumes of pods, and the clock. A loaded cluster
// behaves like a real one whose machines were all switched off and on: processes start, and kubelets start the containers.
import { hasRunLaterRelease, installedRelease, noteLaterRelease } from '../../api/shared/releases/process-release.ts';
import { saveData, type SavedData, saveHistory } from '../../components/etcd/saved-data.ts';
import { BACKUPS, loadBackups, saveBackups, UNDOS } from '../faults/backups.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Machines } from '../wiring/machines.ts';
import { CONTROL_PLANE_NODES, loadControlPlane, loadRoles, ROLES, saveControlPlane, saveRoles } from './saved-control-plane.ts';
import { ETCD_MEMBERS, loadMembers, saveMembers } from './saved-etcd.ts';
import { loadMachines, MACHINES, saveMachines } from './saved-machines.ts';
import { IMAGES, loadImages, saveImages } from './saved-images.ts';
import { BALANCERS, loadBalancers, saveBalancers } from './saved-balancers.ts';
import { loadPods, SAME_PODS } from './saved-pods.ts';
import { INSTALLED_RELEASE, saveMachineReleases, saveRelease } from './saved-release.ts';
import { loadVolume, saveVolumes } from './saved-volumes.ts';
import { loadEmptyDir } from './saved-empty-dirs.ts';

/** The name of the steady traffic among the saved files. `saved-traffic.ts` reads it once the cluster has its parts. */
export const TRAFFIC = 'steady traffic';
/** The same for `saved-registry.ts`. */
export const PUSHED_IMAGES = 'pushed images';

export interface SavedState {
  readonly timeUs: Micros;
  /** How often the cluster has started, including the first time. Each start has its own seed; otherwise random names would repeat. */
  readonly starts: number;
  readonly etcd: SavedData;
  /** Texts on the control plane's disk, such as the key that signs tokens, and what pods have written on disks. */
  readonly files: Readonly<Record<string, string>>;
}

/** `all` adds what a cluster can continue without: etcd's old revisions and alarms, pulled images, and the addresses of pods. */
export type Extent = 'newest' | 'all';

/** Returns all state, or with `since` only what has changed in etcd after that revision. Undefined before etcd has ever started. */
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
  return {
    timeUs: kernel.nowUs,
    starts,
    etcd: history === undefined ? etcd : { ...etcd, history },
    files: {
      ...files,
      ...saveRelease(installedRelease(kernel), hasRunLaterRelease(kernel)),
      ...saveMachineReleases(machines.nodes, installedRelease(kernel)),
      ...saveMachines(machines),
      ...saveControlPlane(machines),
      ...saveRoles(machines),
      ...saveMembers(machines),
      ...saveVolumes(machines),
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
      ![MACHINES, CONTROL_PLANE_NODES, ROLES, ETCD_MEMBERS, BACKUPS, UNDOS, IMAGES, PUSHED_IMAGES, TRAFFIC, BALANCERS, SAME_PODS].includes(
        name,
      ) &&
      !name.startsWith(INSTALLED_RELEASE) &&
      !loadEmptyDir(machines, name, content) &&
      !loadVolume(machines, name, content)
    )
      controlPlane.disk.set(name, content);
  }
  if (INSTALLED_RELEASE in saved.files) noteLaterRelease(kernel);
  loadImages(machines, saved.files[IMAGES]);
  loadBalancers(machines, saved.files[BALANCERS]);
  if (saved.files[SAME_PODS] !== undefined) loadPods(machines, saved.etcd);
  loadBackups(kernel, saved.files);
  loadMembers(machines, saved.etcd, saved.files[ETCD_MEMBERS], saved.timeUs);
}

/** The seed for the n-th start of a cluster. */
export function seedOfStart(seed: number, starts: number): number {
  return starts <= 1 ? seed : (seed + Math.imul(starts - 1, 0x9e3779b1)) >>> 0;
}
