// The objects of a running cluster as the surroundings of files: which are read, and which of them an application sees.
// Pure.
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { POD_PATHS } from '../../application/workload.ts';
import { collectionPath, type Resource, apiVersionOf, storedResources } from '../../../clients/kubectl/resources.ts';

export interface ClusterObjects {
  readonly objects: readonly KubeObject[];
  /** The namespace of manifests that name none. */
  readonly namespace: string;
}

/** Nodes are left out: a manifest is often meant for other nodes than the simulated ones. */
const KINDS =
  `Namespace Service ConfigMap Secret ServiceAccount PersistentVolumeClaim PersistentVolume StorageClass PriorityClass RuntimeClass
DeviceClass ResourceClaim ResourceClaimTemplate
Ingress IngressClass NetworkPolicy ResourceQuota LimitRange PodDisruptionBudget HorizontalPodAutoscaler Role RoleBinding ClusterRole
ClusterRoleBinding`.split(/\s/);

export interface Collection {
  readonly apiVersion: string;
  readonly kind: string;
  readonly path: string;
}

/** The collections whose objects a manifest can refer to. A cluster may lack those of the Gateway API. */
export function collectionsAround(): readonly Collection[] {
  const isWanted = ({ kind }: Resource): boolean => KINDS.includes(kind) || POD_PATHS.has(kind);
  const gateway = (kind: string, version: string, plural: string): Collection => {
    const apiVersion = `gateway.networking.k8s.io/${version}`;
    return { apiVersion, kind, path: `/apis/${apiVersion}/${plural}` };
  };
  return [
    ...storedResources
      .filter(isWanted)
      .map((each) => ({ apiVersion: apiVersionOf(each), kind: each.kind, path: collectionPath(each) })),
    gateway('GatewayClass', 'v1', 'gatewayclasses'),
    gateway('Gateway', 'v1', 'gateways'),
    gateway('ReferenceGrant', 'v1beta1', 'referencegrants'),
  ];
}

/**
 * The items of a list without what changes while they run. So the result is the same until a user changes an object.
 */
export function objectsInList({ apiVersion, kind }: Collection, { items }: ObjectList): readonly KubeObject[] {
  return items.filter(isWritten).map((item) => {
    const { resourceVersion: _version, managedFields: _fields, ...metadata } = item.metadata;
    return { ...item, apiVersion, kind, metadata, ...('status' in item && { status: {} }) } as KubeObject;
  });
}

/** False for the pods of a workload. They have the labels of its old version, which a file may replace. */
export function isWritten(object: KubeObject): boolean {
  const owner = controllerOf(object);
  return owner === undefined || !POD_PATHS.has(owner.kind) || object.kind === 'PersistentVolumeClaim';
}

/**
 * The cluster's objects in the namespaces of an application, and the cluster-wide ones, except those that its files
 * replace.
 */
export function objectsBeside(
  cluster: ClusterObjects,
  objects: readonly KubeObject[],
  unreadable: readonly ObjectName[],
): KubeObject[] {
  const written = [
    ...objects.map(({ kind, metadata: { namespace, name } }) => ({ kind, namespace, name })),
    ...unreadable,
  ];
  const keyOf = ({ kind, namespace = cluster.namespace, name }: ObjectName): string => `${kind}/${namespace}/${name}`;
  const replaced = new Set(written.map(keyOf));
  const namespaces = new Set(written.map(({ namespace = cluster.namespace }) => namespace));
  return cluster.objects.filter(
    ({ kind, metadata: { namespace, name } }) =>
      (namespace === undefined || namespaces.has(namespace)) && !replaced.has(keyOf({ kind, namespace, name })),
  );
}
