// Finds the folders in which the pods of a workload keep data.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { listed } from '../../../base/text/phrases.ts';
import { isPersistent, type Mount, mountAt, mountsOf } from '../../../manifests/application/hazards/reading/mounts.ts';
import { knownDataFolders } from '../../../manifests/application/known-data-folders.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import type { DataFolder } from './symptom.ts';

const DATA_WORD = /(?:\b|_)(?:(?:pg|app|db)?data(?:base|dir)?|db|storage|uploads?)(?:\b|_)/;
const SCRATCH_WORD = /cache|tmp|scratch|(?:\b|_)(?:temp|logs?|conf|configs?|run|sock|sockets?)(?:\b|_)/;

/**
 * The data folder of a known program. For other programs: their claims, and their own volumes whose names say that they
 * hold data.
 */
export function dataFoldersOf(run: RehearsalRun, workload: Workload): readonly DataFolder[] {
  const isShared = ({ mount }: Mount): boolean =>
    workload.containers.filter(({ container }) => container.volumeMounts?.some(({ name }) => name === mount.name))
      .length > 1;
  const seemsData = (mount: Mount): boolean => {
    const words = `${mount.mount.name} ${mount.at}`;
    return (
      !mount.isProjected &&
      !isShared(mount) &&
      DATA_WORD.test(words) &&
      !SCRATCH_WORD.test(words) &&
      workload.object.kind !== 'DaemonSet'
    );
  };
  return workload.containers.flatMap((placed) => {
    if (placed.role !== 'main') return [];
    const mounts = mountsOf(placed, workload).filter(
      (mount) => mount.mount.readOnly !== true && (isPersistent(mount) || seemsData(mount)),
    );
    const known = knownDataFolders(workload, placed, run.application.around);
    return (known ?? mounts.map(({ at }) => at)).map((folder) => ({ placed, folder, isGuessed: known === undefined }));
  });
}

/** A name can mislead, so the report lists the volumes that were not tried. */
export function noteScratchVolumes(run: RehearsalRun, workload: Workload): void {
  const tried = dataFoldersOf(run, workload).map(
    ({ placed, folder }) => mountAt(folder, mountsOf(placed, workload))?.mount.name,
  );
  const names = workload.containers
    .flatMap((placed) => mountsOf(placed, workload))
    .filter(
      (each) =>
        !each.isProjected && !isPersistent(each) && each.mount.readOnly !== true && !tried.includes(each.mount.name),
    )
    .map(({ mount }) => mount.name);
  const { kind, metadata } = workload.object;
  if (names.length > 0)
    run.assumptions.add(
      `${kind} ${metadata.name} has no data to keep in these volumes: ${listed([...new Set(names)], 20)}.`,
    );
}

export function isOnClaim({ placed, folder }: DataFolder, workload: Workload): boolean {
  const mount = mountAt(folder, mountsOf(placed, workload));
  return mount !== undefined && isPersistent(mount);
}

/** A second pod would have other data, or could not mount the disk. */
export function holdsOwnData(run: RehearsalRun, workload: Workload): boolean {
  const isOwn = ({ placed, folder, isGuessed }: DataFolder): boolean =>
    !isGuessed && mountAt(folder, mountsOf(placed, workload).filter(isPersistent)) === undefined;
  return hasDisk(run, workload) || dataFoldersOf(run, workload).some(isOwn);
}

/** It mounts a claim that only one node can use. */
export function hasDisk({ store }: RehearsalRun, workload: Workload): boolean {
  const mounts = workload.containers.flatMap((placed) => mountsOf(placed, workload)).filter(isPersistent);
  return mounts.some(({ volume }) => {
    const claim = store.objectAt(
      `persistentvolumeclaims/${workload.object.metadata.namespace}/${volume?.persistentVolumeClaim?.claimName}`,
    );
    return (
      (claim as PersistentVolumeClaim | undefined)?.spec.accessModes?.some((mode) => mode.endsWith('Many')) !== true
    );
  });
}
