// Decides which objects of another cluster are left out of an import, and adapts the others to this cluster.
import type { Kind } from '../../api/kind.ts';
import { isServed } from '../../components/cloud/csi/disk-driver.ts';
import type { StoreObserver } from '../observe/observe-store.ts';
import { type Fields, fieldsAt, type Manifest, mapsIn, remove } from '../../api/as-manifest.ts';

/** An object of the file, as it is there. */
export interface Source {
  readonly kind: Kind;
  readonly object: Manifest;
  /** `plural/namespace/name` or `plural/name`. */
  readonly path: string;
}

export interface Surroundings {
  readonly store: StoreObserver;
  /** The objects of the file, by path. */
  readonly file: ReadonlyMap<string, Source>;
}

const OF_MACHINES = 'it describes a machine of the other cluster; this cluster has its own';
const OF_THE_PAST = 'it records what happened in the other cluster';
const ALLOCATED = 'this cluster allocates its own addresses';
const CALLS_OUT = 'it would send requests to a server of the other cluster';
const NEVER_IMPORTED: Readonly<Record<string, string>> = {
  nodes: OF_MACHINES,
  csinodes: OF_MACHINES,
  volumeattachments: OF_MACHINES,
  csistoragecapacities: OF_MACHINES,
  resourceslices: OF_MACHINES,
  events: OF_THE_PAST,
  certificatesigningrequests: OF_THE_PAST,
  leases: 'its holder runs in the other cluster',
  ipaddresses: ALLOCATED,
  servicecidrs: ALLOCATED,
  mutatingwebhookconfigurations: CALLS_OUT,
  validatingwebhookconfigurations: CALLS_OUT,
  apiservices: CALLS_OUT,
};
const SYSTEM_NAMESPACES = ['kube-system', 'kube-public', 'kube-node-lease'];
/** Their owners adopt them, and so keep the history of their rollouts. */
export const ADOPTED = ['replicasets', 'controllerrevisions'];
const HOSTNAME = 'kubernetes.io/hostname';
const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

/** Undefined if the object is imported. */
export function whyLeftOut(source: Source, around: Surroundings): string | undefined {
  const { kind, object, path } = source;
  const { metadata } = object;
  const labels = fieldsAt(metadata, 'labels');
  const annotations = fieldsAt(metadata, 'annotations');
  if (Object.hasOwn(NEVER_IMPORTED, kind.collection)) return NEVER_IMPORTED[kind.collection];
  if (kind.computed === true) return 'the API server computes it';
  if (around.store.objectAt(path) !== undefined) return 'this cluster already has an object with that name';
  if (SYSTEM_NAMESPACES.includes(metadata.namespace ?? ''))
    return 'it is part of the other cluster itself; this cluster has its own';
  if (metadata['deletionTimestamp'] !== undefined && metadata['deletionTimestamp'] !== null)
    return 'it was being deleted';
  if ('kubernetes.io/config.mirror' in annotations) return 'it mirrors a static pod of a machine in the other cluster';
  if (kind.collection === 'configmaps' && metadata.name === 'kube-root-ca.crt')
    return 'this cluster publishes its own certificate';
  if (kind.collection === 'persistentvolumes' && 'pv.kubernetes.io/provisioned-by' in annotations)
    return 'its disk is in the other cluster; its claim gets a new, empty one';
  if (kind.collection === 'storageclasses' && !hasProvisioner(object))
    return 'its provisioner does not run here; claims get the default class';
  if (isKeptByEndpointControllers(source, labels, around))
    return 'it lists addresses of the other cluster; controllers write it again';
  if (controllerOf(source, around) !== undefined && !ADOPTED.includes(kind.collection))
    return 'its controller creates it again';
  return undefined;
}

function hasProvisioner({ provisioner }: Fields): boolean {
  return provisioner === 'kubernetes.io/no-provisioner' || isServed(String(provisioner));
}

function isKeptByEndpointControllers({ kind, path }: Source, labels: Fields, { file }: Surroundings): boolean {
  if (kind.collection === 'endpointslices')
    return String(labels['endpointslice.kubernetes.io/managed-by']).endsWith('.k8s.io');
  if (kind.collection !== 'endpoints') return false;
  const service = file.get(path.replace('endpoints', 'services'));
  return (
    'endpoints.kubernetes.io/managed-by' in labels ||
    Object.keys(fieldsAt(service?.object, 'spec', 'selector')).length > 0
  );
}

/** The objects of the file that own `source`, each with its reference. */
export function ownersOf(
  { object }: Source,
  { file }: Surroundings,
): readonly { readonly owner: Source; readonly reference: Fields }[] {
  return mapsIn(object.metadata['ownerReferences']).flatMap((reference) => {
    const [kind, name] = [String(reference['kind']), String(reference['name'])];
    const owner =
      file.get(ownerKey(kind, object.metadata.namespace, name)) ?? file.get(ownerKey(kind, undefined, name));
    return owner === undefined || owner.object === object ? [] : [{ owner, reference }];
  });
}

/** `file` also has each object under this key, because a reference names the kind instead of the plural. */
export function ownerKey(kind: string, namespace: string | undefined, name: string): string {
  return `${kind} ${namespace ?? ''} ${name}`;
}

/** These create the objects that they control. Other owners, such as a ConfigMap, do not. */
const CREATORS = ['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'];

/**
 * `kubectl get deployments,pods` has no ReplicaSets, and `kubectl get cronjobs,pods` no Jobs. Their names begin with
 * that of the owner.
 */
function controllerOf(source: Source, around: Surroundings): Source | undefined {
  const { metadata } = source.object;
  const reference = mapsIn(metadata['ownerReferences']).find(({ controller }) => controller === true);
  const [kind, name] = [String(reference?.['kind']), String(reference?.['name'])];
  if (!CREATORS.includes(kind)) return undefined;
  const above = kind === 'ReplicaSet' ? 'Deployment' : kind === 'Job' ? 'CronJob' : '';
  const find = (of: string, named: string): Source | undefined =>
    around.file.get(ownerKey(of, metadata.namespace, named));
  return find(kind, name) ?? find(above, name.replace(/-[a-z0-9]+$/, ''));
}

/** Changes a manifest so that it can work here, and returns a sentence for each change that a user may miss. */
export function adapt(manifest: Manifest, { kind, object }: Source, around: Surroundings): readonly string[] {
  const notes: string[] = [];
  const spec = fieldsAt(manifest, 'spec');
  const finalizers = Array.isArray(object.metadata['finalizers']) ? object.metadata['finalizers'].map(String) : [];
  if (finalizers.some((name) => !/kubernetes\.io\//.test(name)))
    notes.push('its finalizers were removed, because nothing here completes them');
  if (mapsIn(object.metadata['ownerReferences']).length > ownersOf({ kind, object, path: '' }, around).length)
    notes.push('its owner is not in the file, so it has none now');
  if (kind.collection === 'storageclasses') remove(fieldsAt(manifest.metadata, 'annotations'), DEFAULT_CLASS);
  if (kind.collection === 'secrets' && manifest['type'] === 'kubernetes.io/service-account-token')
    notes.push('it gets a token from this cluster');
  if (kind.collection === 'jobs' && 'completionTime' in fieldsAt(object, 'status'))
    notes.push('it was complete, and runs again');
  const claims =
    kind.collection === 'persistentvolumeclaims'
      ? [spec]
      : mapsIn(spec['volumeClaimTemplates']).map((claim) => fieldsAt(claim, 'spec'));
  if (
    kind.collection === 'persistentvolumeclaims' &&
    'volumeName' in spec &&
    !isImported(`persistentvolumes/${String(spec['volumeName'])}`, around)
  )
    remove(spec, 'volumeName');
  for (const claim of claims) notes.push(...adaptClass(claim, around));
  notes.push(...adaptPlacement(podSpecOf(manifest), around.store));
  const absent = neededBy(podSpecOf(manifest)).filter(
    ([plural, name]) => !isImported(`${plural}/${object.metadata.namespace}/${name}`, around),
  );
  const names = [...new Set(absent.map((parts) => parts.join('/')))].join(', ');
  if (names !== '') notes.push(`its pods wait for ${names}, which the file does not have`);
  return notes;
}

/** The ConfigMaps, Secrets and claims without which a pod does not start, as plural and name. */
function neededBy(pod: Fields): readonly (readonly [string, string])[] {
  const volumes = mapsIn(pod['volumes']);
  const sources = [...mapsIn(pod['containers']), ...mapsIn(pod['initContainers'])].flatMap((container) => [
    ...mapsIn(container['envFrom']),
    ...mapsIn(container['env']).map((variable) => fieldsAt(variable, 'valueFrom')),
  ]);
  const named = (plural: string, holders: readonly Fields[], fields: readonly string[], nameField = 'name') =>
    holders
      .flatMap((holder) => fields.map((field) => fieldsAt(holder, field)))
      .flatMap(({ optional, [nameField]: name }) =>
        optional === true || typeof name !== 'string' ? [] : [[plural, name] as const],
      );
  return [
    ...named('configmaps', [...volumes, ...sources], ['configMap', 'configMapRef', 'configMapKeyRef']),
    ...named('secrets', sources, ['secretRef', 'secretKeyRef']),
    ...named('secrets', volumes, ['secret'], 'secretName'),
    ...named('persistentvolumeclaims', volumes, ['persistentVolumeClaim'], 'claimName'),
  ].filter(([, name]) => name !== 'kube-root-ca.crt');
}

function isImported(path: string, around: Surroundings): boolean {
  const source = around.file.get(path);
  return (
    around.store.objectAt(path) !== undefined || (source !== undefined && whyLeftOut(source, around) === undefined)
  );
}

function adaptClass(claim: Fields, around: Surroundings): readonly string[] {
  const name = claim['storageClassName'];
  if (typeof name !== 'string' || name === '' || isImported(`storageclasses/${name}`, around)) return [];
  // Volumes and claims can match by the name of a class that does not exist.
  const isOfVolume = ({ kind, object, path }: Source): boolean =>
    kind.collection === 'persistentvolumes' &&
    fieldsAt(object, 'spec')['storageClassName'] === name &&
    isImported(path, around);
  if ([...around.file.values()].some(isOfVolume)) return [];
  remove(claim, 'storageClassName');
  return [`it gets the default storage class instead of ${name}`];
}

export function podSpecOf(manifest: Manifest): Fields {
  if (manifest.kind === 'Pod') return fieldsAt(manifest, 'spec');
  return fieldsAt(
    manifest,
    'spec',
    ...(manifest.kind === 'CronJob' ? ['jobTemplate', 'spec'] : []),
    'template',
    'spec',
  );
}

function adaptPlacement(pod: Fields, store: StoreObserver): readonly string[] {
  const selector = fieldsAt(pod, 'nodeSelector');
  const required = fieldsAt(pod, 'affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution');
  const isForeign = (name: unknown): boolean =>
    typeof name === 'string' && store.objectAt(`nodes/${name}`) === undefined;
  const namesForeignNode = (term: Fields): boolean =>
    [...mapsIn(term['matchFields']), ...mapsIn(term['matchExpressions']).filter(({ key }) => key === HOSTNAME)].some(
      ({ operator, values }) => operator === 'In' && Array.isArray(values) && values.every(isForeign),
    );
  const ties = [
    isForeign(pod['nodeName']),
    isForeign(selector[HOSTNAME]),
    mapsIn(required['nodeSelectorTerms']).some(namesForeignNode),
  ];
  if (ties[0] === true) remove(pod, 'nodeName');
  if (ties[1] === true) remove(selector, HOSTNAME);
  if (ties[2] === true)
    remove(fieldsAt(pod, 'affinity', 'nodeAffinity'), 'requiredDuringSchedulingIgnoredDuringExecution');
  const wanted = Object.entries(selector);
  const hasNode = (): boolean =>
    store.listAt('nodes').some(({ metadata }) => wanted.every(([key, value]) => metadata.labels?.[key] === value));
  return [
    ...(ties.includes(true) ? ['it no longer asks for a node of the other cluster'] : []),
    ...(wanted.length > 0 && !hasNode()
      ? ['no node matches its nodeSelector, so its pods wait until you label one']
      : []),
  ];
}
