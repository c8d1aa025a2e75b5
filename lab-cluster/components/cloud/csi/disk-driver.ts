// The storage driver of the cloud provider: its name, and the objects that a new cluster of the provider has for it.
import type { StorageClass } from '../../../api/storage/storage-class/kind.ts';
import type { CSIDriver } from '../../../api/storage/csi-driver/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';

export const DRIVER = 'disk.csi.cloud.lab';
/** The service account in kube-system with which its controller works. */
export const DRIVER_ACCOUNT = 'csi-disk-controller';
/** The label of nodes that says which disks they can reach. */
export const ZONE = 'topology.kubernetes.io/zone';
export const REGION = 'topology.kubernetes.io/region';
/** How many disks the provider attaches to one machine. */
export const MAX_DISKS = 127;

/** The provisioners of other providers. Their disks are in one zone. */
const ZONAL: ReadonlySet<string> = new Set(['ebs.csi.aws.com', 'pd.csi.storage.gke.io', 'disk.csi.azure.com']);

/**
 * The provisioners whose claims get disks of this driver: its own, and those that are part of other clusters, such as
 * minikube. Manifests written for such clusters name them without installing them, so their claims would wait forever.
 * Simplified: the volumes are this provider's disks, with its access modes. The class's parameters for the other
 * provisioner have no effect.
 */
const PROVISIONERS: ReadonlySet<string> = new Set([
  DRIVER,
  'k8s.io/minikube-hostpath',
  'docker.io/hostpath',
  'microk8s.io/hostpath',
  ...ZONAL,
]);

export function isServed(provisioner: string): boolean {
  return PROVISIONERS.has(provisioner);
}

/** Whether only the nodes of one zone can use the disks of a class. Disks of other classes have a copy in each zone. */
export function isZonal({ provisioner, parameters = {} }: Pick<StorageClass, 'provisioner' | 'parameters'>): boolean {
  return ZONAL.has(provisioner) || parameters['replication'] === 'zonal';
}

type Initial<T extends KubeObject> = Omit<T, 'metadata'> & {
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
};

const storageClass: Initial<StorageClass> = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: DRIVER,
  reclaimPolicy: 'Delete',
  allowVolumeExpansion: true,
  volumeBindingMode: 'WaitForFirstConsumer',
};

const zonalClass: Initial<StorageClass> = {
  ...storageClass,
  metadata: { name: 'zonal' },
  parameters: { replication: 'zonal' },
};

const driver: Initial<CSIDriver> = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIDriver',
  metadata: { name: DRIVER },
  spec: {
    attachRequired: true,
    podInfoOnMount: false,
    storageCapacity: false,
    fsGroupPolicy: 'ReadWriteOnceWithFSType',
    volumeLifecycleModes: ['Persistent'],
    requiresRepublish: false,
    seLinuxMount: false,
  },
};

export const storageObjects = [storageClass, zonalClass, driver];
