// Finds the disk from which a new claim gets its first data. Models getVolumeContentSource of
// kubernetes-csi/external-provisioner.
// Simplified: only other claims are sources. Snapshots are custom resources, which the cluster does not have.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { DRIVER } from './disk-driver.ts';
import type { DriverTools } from './driver-tools.ts';

/** The name of the disk to copy, or why there is none. Empty for a claim that starts without data. */
export type DataSource = { readonly source?: string } | { readonly problem: string };

/** Whether another program, a volume populator, must create the claim's volume. */
export function needsPopulator({ spec: { dataSourceRef } }: PersistentVolumeClaim): boolean {
  return (
    dataSourceRef !== undefined &&
    dataSourceRef.kind !== 'PersistentVolumeClaim' &&
    dataSourceRef.kind !== 'VolumeSnapshot'
  );
}

export function dataSourceOf(tools: DriverTools, claim: PersistentVolumeClaim): DataSource {
  const { kind, name = '' } = claim.spec.dataSourceRef ?? {};
  if (kind === undefined) return {};
  const missing = `the server could not find the requested resource (get volumesnapshots.snapshot.storage.k8s.io ${name})`;
  const found =
    kind === 'VolumeSnapshot'
      ? { problem: `error getting snapshot ${name} from api server: ${missing}` }
      : diskOf(tools, claim, name);
  return 'problem' in found
    ? { problem: `error getting handle for DataSource Type ${kind} by Name ${name}: ${found.problem}` }
    : found;
}

function diskOf({ informers }: DriverTools, claim: PersistentVolumeClaim, name: string): DataSource {
  const { namespace = '' } = claim.metadata;
  const origin = informers.informer(persistentVolumeClaims).get(`${namespace}/${name}`);
  if (origin === undefined)
    return {
      problem: `error getting PVC ${name} (namespace "${namespace}") from api server: persistentvolumeclaim "${name}" not found`,
    };
  if (origin.status.phase !== 'Bound')
    return { problem: `the PVC DataSource ${name} must have a status of Bound.  Got ${origin.status.phase ?? ''}` };
  if (origin.metadata.deletionTimestamp !== undefined)
    return { problem: `the PVC DataSource ${name} is currently being deleted` };
  if (requestedBytes(claim) < requestedBytes(origin)) {
    const sizes = `requested ${requestedBytes(claim)} but source is ${requestedBytes(origin)}`;
    return {
      problem: `error, new PVC request must be greater than or equal in size to the specified PVC data source, ${sizes}`,
    };
  }
  const csi = informers.informer(persistentVolumes).get(origin.spec.volumeName ?? '')?.spec.csi;
  return csi?.driver === DRIVER
    ? { source: csi.volumeHandle }
    : { problem: 'claim in dataSource not bound or invalid' };
}

export function requestedBytes({ spec }: PersistentVolumeClaim): number {
  return milliValue(spec.resources?.requests?.['storage'] ?? '0') / 1000;
}
