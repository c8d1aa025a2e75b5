// Finds the API path of a kind: built-in kinds are in a table, others come from discovery.
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import type { KubeApi } from './kube-api.ts';

export interface Resource {
  /** Empty for the core group. */
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly namespaced: boolean;
}

/**
 * Every built-in kind, by group version: first namespaced kinds, then cluster-scoped kinds. If several entries have the
 * same kind or plural, the most common one comes first. This table exists because the registry is too large for code
 * that needs only the names.
 */
const table: readonly (readonly [apiVersion: string, namespaced: string, clusterWide: string])[] = [
  [
    'v1',
    'Pod Service Endpoints ConfigMap Secret ServiceAccount Event PersistentVolumeClaim ReplicationController LimitRange ResourceQuota PodTemplate Binding',
    'Namespace Node PersistentVolume ComponentStatus',
  ],
  ['apps/v1', 'Deployment ReplicaSet StatefulSet DaemonSet ControllerRevision', ''],
  ['batch/v1', 'Job CronJob', ''],
  ['autoscaling/v2', 'HorizontalPodAutoscaler', ''],
  ['autoscaling/v1', 'HorizontalPodAutoscaler', ''],
  ['coordination.k8s.io/v1', 'Lease', ''],
  ['discovery.k8s.io/v1', 'EndpointSlice', ''],
  ['events.k8s.io/v1', 'Event', ''],
  ['networking.k8s.io/v1', 'Ingress NetworkPolicy', 'IngressClass ServiceCIDR IPAddress'],
  ['policy/v1', 'PodDisruptionBudget', ''],
  ['certificates.k8s.io/v1', 'PodCertificateRequest', 'CertificateSigningRequest ClusterTrustBundle'],
  ['storagemigration.k8s.io/v1', '', 'StorageVersionMigration'],
  ['rbac.authorization.k8s.io/v1', 'Role RoleBinding', 'ClusterRole ClusterRoleBinding'],
  ['storage.k8s.io/v1', 'CSIStorageCapacity', 'StorageClass VolumeAttachment CSIDriver CSINode VolumeAttributesClass'],
  ['scheduling.k8s.io/v1', '', 'PriorityClass'],
  ['resource.k8s.io/v1', 'ResourceClaim ResourceClaimTemplate', 'DeviceClass DeviceTaintRule ResourceSlice'],
  ['node.k8s.io/v1', '', 'RuntimeClass'],
  [
    'admissionregistration.k8s.io/v1',
    '',
    'MutatingWebhookConfiguration ValidatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding',
  ],
  ['admissionregistration.k8s.io/v1', '', 'MutatingAdmissionPolicy MutatingAdmissionPolicyBinding'],
  ['apiregistration.k8s.io/v1', '', 'APIService'],
  ['apiextensions.k8s.io/v1', '', 'CustomResourceDefinition'],
  ['flowcontrol.apiserver.k8s.io/v1', '', 'FlowSchema PriorityLevelConfiguration'],
  ['authentication.k8s.io/v1', '', 'TokenReview SelfSubjectReview'],
  [
    'authorization.k8s.io/v1',
    'LocalSubjectAccessReview',
    'SubjectAccessReview SelfSubjectAccessReview SelfSubjectRulesReview',
  ],
];

const builtInResources: readonly Resource[] = table.flatMap(([apiVersion, namespaced, clusterWide]) => [
  ...resourcesOf(apiVersion, namespaced, true),
  ...resourcesOf(apiVersion, clusterWide, false),
]);

/**
 * Resources that can be listed and watched, because their objects are stored. If there are several versions, only the
 * first one.
 */
export const storedResources: readonly Resource[] = builtInResources.filter(
  ({ kind, plural }, index) =>
    !/Review$|^Binding$|^ComponentStatus$/.test(kind) &&
    builtInResources.findIndex((other) => other.plural === plural) === index,
);

const byKind = new Map(builtInResources.map((resource) => [`${apiVersionOf(resource)}/${resource.kind}`, resource]));
const byPlural = new Map(builtInResources.toReversed().map((resource) => [resource.plural, resource]));
const kindNames = new Set(builtInResources.map((resource) => resource.kind));

function resourcesOf(apiVersion: string, kinds: string, namespaced: boolean): readonly Resource[] {
  if (kinds === '') return [];
  return kinds.split(' ').map((kind) => ({ ...splitApiVersion(apiVersion), kind, plural: pluralOf(kind), namespaced }));
}

/** Plurals of built-in kinds follow English spelling. `endpoints` is already a plural. */
function pluralOf(kind: string): string {
  const singular = kind.toLowerCase();
  if (singular.endsWith('points')) return singular;
  if (singular.endsWith('y')) return `${singular.slice(0, -1)}ies`;
  return singular.endsWith('s') ? `${singular}es` : `${singular}s`;
}

function splitApiVersion(apiVersion: string): { readonly group: string; readonly version: string } {
  const slash = apiVersion.indexOf('/');
  return slash < 0
    ? { group: '', version: apiVersion }
    : { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) };
}

export function apiVersionOf(resource: Resource): string {
  return resource.group === '' ? resource.version : `${resource.group}/${resource.version}`;
}

/** The usual apiVersion of a built-in kind. */
export function usualApiVersion(kind: string): string | undefined {
  const found = builtInResources.find((resource) => resource.kind === kind);
  return found && apiVersionOf(found);
}

export function isBuiltInKind(kind: string): boolean {
  return kindNames.has(kind);
}

export function isBuiltInGroup(group: string): boolean {
  return builtInResources.some((resource) => resource.group === group);
}

export function resourceByPlural(plural: string): Resource | undefined {
  return byPlural.get(plural);
}

export function resourceByKind(apiVersion: string, kind: string): Resource | undefined {
  return byKind.get(`${apiVersion}/${kind}`);
}

/** An alpha or beta version of one of Kubernetes' own groups. No add-on brings it back once it is removed. */
export function isEarlyVersion(apiVersion: string): boolean {
  const group = /^(.+\/)v\d+(?:alpha|beta)\d+$/.exec(apiVersion)?.[1];
  return group !== undefined && (group === 'extensions/' || [...byKind.keys()].some((key) => key.startsWith(group)));
}

/** A stock kubectl has the types of built-in kinds, except those of the servers for extensions. */
export function hasGoType({ apiVersion, kind }: { readonly apiVersion: string; readonly kind: string }): boolean {
  return resourceByKind(apiVersion, kind) !== undefined && kind !== 'CustomResourceDefinition' && kind !== 'APIService';
}

/** `deployments.apps`, as kubectl names resources. For the core group, only the name. */
export function qualified(name: string, resource: Resource): string {
  return resource.group === '' ? name : `${name}.${resource.group}`;
}

/** The `plural` of an `ObjectRef`. That of a custom kind includes its group. */
export function collectionName(resource: Resource): string {
  return resourceByKind(apiVersionOf(resource), resource.kind) === undefined
    ? qualified(resource.plural, resource)
    : resource.plural;
}

export function collectionPath(resource: Resource, namespace?: string): string {
  const base = resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`;
  return resource.namespaced && namespace !== undefined
    ? `${base}/namespaces/${namespace}/${resource.plural}`
    : `${base}/${resource.plural}`;
}

export function objectPath(resource: Resource, namespace: string | undefined, name: string): string {
  return `${collectionPath(resource, namespace)}/${encodeURIComponent(name)}`;
}

/** Identifies an object in tree rows, documents and messages. */
export interface ObjectRef {
  readonly plural: string;
  readonly namespace?: string;
  readonly name: string;
}

/** The fields of a manifest that identify its object. A field that the manifest lacks is empty. */
export interface ManifestNames {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** Undefined for kinds that are not built in, and for manifests without a name. */
export function refOfManifest(
  { apiVersion, kind, namespace, name }: ManifestNames,
  defaultNamespace: string,
): ObjectRef | undefined {
  const resource = resourceByKind(apiVersion, kind);
  if (resource === undefined || name === '') return undefined;
  const { plural, namespaced } = resource;
  return namespaced ? { plural, namespace: namespace || defaultNamespace, name } : { plural, name };
}

/** `plural/namespace/name`, or `plural/name` for cluster-scoped objects. */
export function refText(ref: ObjectRef): string {
  return ref.namespace === undefined ? `${ref.plural}/${ref.name}` : `${ref.plural}/${ref.namespace}/${ref.name}`;
}

export function parseRef(text: string): ObjectRef | undefined {
  const [plural, second, third, ...rest] = text.split('/');
  if (!plural || !second || rest.length > 0) return undefined;
  return third === undefined ? { plural, name: second } : { plural, namespace: second, name: third };
}

/** Finds the resource of a kind through discovery. It asks the server once for each group version, like kubectl. */
export class RestMapper {
  readonly #api: KubeApi;
  readonly #asked = new Map<string, Promise<ApiResponse>>();

  constructor(api: KubeApi) {
    this.#api = api;
  }

  /** Clears the discovered resources, because another cluster is used from now on. */
  reset(): void {
    this.#asked.clear();
  }

  /** Custom kinds come and go. */
  forgetCustom(): void {
    for (const apiVersion of this.#asked.keys())
      if (!isBuiltInGroup(splitApiVersion(apiVersion).group)) this.#asked.delete(apiVersion);
  }

  async find(apiVersion: string, kind: string): Promise<Resource | undefined> {
    const answer = this.#asked.get(apiVersion) ?? this.#api.request(discoveryRequest(apiVersion));
    this.#asked.set(apiVersion, answer);
    return discoveredResource(await answer, apiVersion, kind);
  }
}

export function discoveryRequest(apiVersion: string): ApiRequest {
  const { group, version } = splitApiVersion(apiVersion);
  return { method: 'GET', path: group === '' ? `/api/${version}` : `/apis/${group}/${version}` };
}

/** Finds a kind in the answer to `discoveryRequest`. If the server has no discovery, the built-in kinds count. */
export function discoveredResource(
  { code, body }: ApiResponse,
  apiVersion: string,
  kind: string,
): Resource | undefined {
  // The server does not serve this group version.
  if (code === 404) return undefined;
  const { resources } = (body ?? {}) as { readonly resources?: unknown };
  if (code !== 200 || !Array.isArray(resources)) return resourceByKind(apiVersion, kind);
  const rows: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[] = resources;
  const row = rows.find((each) => each.kind === kind && !each.name.includes('/'));
  return row && { ...splitApiVersion(apiVersion), kind, plural: row.name, namespaced: row.namespaced };
}
