// Finds the objects that a pod names in its namespace: Secrets, ConfigMaps, claims and its service account. Pure.
// Models VisitPodSecretNames and VisitPodConfigmapNames of pkg/api/pod.
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';

/** Resources that a node may read because its pods use them. */
export type ReferencedResource =
  'secrets' | 'configmaps' | 'persistentvolumeclaims' | 'resourceclaims' | 'serviceaccounts' | 'pods';
type Visit = (resource: ReferencedResource, name: string) => void;
type Add = (resource: ReferencedResource, name: string | undefined) => void;

export function visitReferences({ metadata, spec }: Pick<Pod, 'metadata' | 'spec'>, visit: Visit): void {
  const add: Add = (resource, name) => {
    if (name !== undefined && name !== '') visit(resource, name);
  };
  add('serviceaccounts', spec.serviceAccountName);
  for (const secret of spec.imagePullSecrets ?? []) add('secrets', secret.name);
  for (const container of [
    ...(spec.initContainers ?? []),
    ...(spec.containers ?? []),
    ...(spec.ephemeralContainers ?? []),
  ]) {
    addOfContainer(container, add);
  }
  for (const volume of spec.volumes ?? []) addOfVolume(volume, claimNameOf({ metadata }, volume), add);
}

function addOfContainer({ env, envFrom }: Container, add: Add): void {
  for (const { valueFrom } of env ?? []) {
    add('secrets', valueFrom?.secretKeyRef?.name);
    add('configmaps', valueFrom?.configMapKeyRef?.name);
  }
  for (const source of envFrom ?? []) {
    add('secrets', source.secretRef?.name);
    add('configmaps', source.configMapRef?.name);
  }
}

/** The fields under which volume drivers name their Secret. */
interface DriverSource {
  readonly secretRef?: { readonly name?: string };
  readonly nodePublishSecretRef?: { readonly name?: string };
  readonly secretName?: string;
}

const DRIVERS = ['cephfs', 'cinder', 'flexVolume', 'iscsi', 'rbd', 'scaleIO', 'storageos', 'csi', 'azureFile'];

function addOfVolume(volume: Volume, claimName: string | undefined, add: Add): void {
  add('secrets', volume.secret?.secretName);
  add('configmaps', volume.configMap?.name);
  add('persistentvolumeclaims', claimName);
  for (const source of volume.projected?.sources ?? []) {
    add('secrets', source.secret?.name);
    add('configmaps', source.configMap?.name);
  }
  for (const driver of DRIVERS) {
    const source = volume[driver] as DriverSource | undefined;
    if (source === undefined) continue;
    add('secrets', source.secretRef?.name ?? source.nodePublishSecretRef?.name ?? source.secretName);
  }
}
