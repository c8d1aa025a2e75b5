// Drops pod fields whose feature gates are off, unless the stored object uses them. As in Kubernetes, the client gets
// no warning.
// Models pkg/api/pod/util.go dropDisabledFields. Simplified: the fields of gates that the lab does not simulate are
// always dropped.
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Container } from './spec/container.ts';
import type { PodSpec, PodTemplateSpec } from './spec/pod-spec.ts';
import { allContainers, allows, usesFeature, type WriteRules } from './spec/used-features.ts';
import type { Volume, VolumeProjection } from './spec/volume.ts';
import type { ContainerStatus, PodStatus } from './types.ts';

/** The fields in which kinds have their pod templates. */
interface Templated {
  readonly template?: PodTemplateSpec;
  readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } };
}

/** Changes `object` only if it has such fields. */
export function dropDisabledFields(object: KubeObject, previous: KubeObject | undefined, release: Release): void {
  const spec = podSpecOf(object);
  const stored = previous && podSpecOf(previous);
  if (spec !== undefined && spec !== stored) dropFromSpec(spec, { release, stored });
}

function podSpecOf(object: KubeObject): PodSpec | undefined {
  const { kind, spec, template }: KubeObject & { readonly spec?: Templated; readonly template?: PodTemplateSpec } =
    object;
  if (kind === 'Pod') return spec as unknown as PodSpec | undefined;
  return (spec?.template ?? spec?.jobTemplate?.spec?.template ?? (kind === 'PodTemplate' ? template : undefined))?.spec;
}

/** Parts without the field may be shared and frozen. */
function drop(part: object | undefined, field: string): void {
  if (part !== undefined && field in part) delete (part as Record<string, unknown>)[field];
}

function dropFromSpec(spec: PodSpec, rules: WriteRules): void {
  if (spec.hostnameOverride !== undefined && !allows(rules, 'HostnameOverride')) drop(spec, 'hostnameOverride');
  // GenericWorkload, EvictionRequestAPI
  for (const field of ['workloadRef', 'schedulingGroup', 'evictionResponders']) drop(spec, field);
  if (usesFeature(spec, 'ImageVolume') && !allows(rules, 'ImageVolume')) dropImageVolumes(spec);
  for (const volume of spec.volumes ?? []) dropFromVolume(volume, rules);
  for (const container of allContainers(spec)) {
    dropFromContainer(container);
    for (const { valueFrom } of container.env ?? [])
      if (valueFrom?.fileKeyRef !== undefined && !allows(rules, 'EnvFiles')) drop(valueFrom, 'fileKeyRef');
    if (
      (container.restartPolicy ?? container.restartPolicyRules) === undefined ||
      allows(rules, 'ContainerRestartRules')
    )
      continue;
    drop(container, 'restartPolicyRules');
    const isSidecar = container.restartPolicy === 'Always' && spec.initContainers?.includes(container) === true;
    if (!isSidecar) drop(container, 'restartPolicy');
  }
}

function dropImageVolumes(spec: PodSpec): void {
  const draft = writable(spec);
  const images = new Set(spec.volumes?.filter(({ image }) => image !== undefined).map(({ name }) => name));
  draft.volumes = draft.volumes?.filter(({ name }) => !images.has(name)) ?? [];
  if (draft.volumes.length === 0) delete draft.volumes;
  for (const container of writable(allContainers(spec))) {
    if (container.volumeMounts?.some(({ name }) => images.has(name)) !== true) continue;
    container.volumeMounts = container.volumeMounts.filter(({ name }) => !images.has(name));
    if (container.volumeMounts.length === 0) delete container.volumeMounts;
  }
}

function dropFromVolume(volume: Volume, rules: WriteRules): void {
  // EmptyDirVolumeMode
  drop(volume.emptyDir, 'mode');
  drop(volume.projected, 'defaultUser');
  dropFileOwners(volume);
  for (const source of volume.projected?.sources ?? []) {
    if (source.clusterTrustBundle !== undefined && !allows(rules, 'ClusterTrustBundleProjection'))
      drop(source, 'clusterTrustBundle');
    if (source.podCertificate !== undefined && !allows(rules, 'PodCertificateRequest')) drop(source, 'podCertificate');
    drop(source.serviceAccountToken ?? source.clusterTrustBundle ?? source.podCertificate, 'user');
    dropFileOwners(source);
  }
}

/** AtomicWriteVolumeUserFields */
function dropFileOwners({ configMap, secret, downwardAPI }: Volume | VolumeProjection): void {
  const source = configMap ?? secret ?? downwardAPI;
  drop(source, 'defaultUser');
  for (const item of source?.items ?? []) drop(item, 'user');
}

function dropFromContainer(container: Container): void {
  const { lifecycle, livenessProbe, readinessProbe, startupProbe, volumeMounts = [] } = container;
  // ContainerStopSignals
  if (lifecycle?.stopSignal !== undefined) {
    drop(lifecycle, 'stopSignal');
    if (Object.keys(lifecycle).length === 0) drop(container, 'lifecycle');
  }
  // H2CContainerProbe, GRPCContainerProbeTLS
  for (const handler of [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]) {
    drop(handler?.httpGet, 'protocol');
    if (handler !== undefined && 'grpc' in handler) drop(handler.grpc, 'mode');
  }
  // VolumeBindMountOptions
  for (const mount of volumeMounts) drop(mount, 'bindMountOptions');
}

const STATUS_LISTS = ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'] as const;

/** Returns the same object if it has no such fields. */
export function withoutDisabledStatus(status: PodStatus, stored: PodStatus, release: Release): PodStatus {
  // DRANodeAllocatableResources, CSIVolumeHealth
  let result = without(without(status, 'nodeAllocatableResourceClaimStatuses'), 'volumeHealth');
  if (!release.has('DRAExtendedResource') && stored.extendedResourceClaimStatus === undefined)
    result = without(result, 'extendedResourceClaimStatus');
  if (
    !release.has('InPlacePodLevelResourcesVerticalScaling') &&
    (stored.resources ?? stored.allocatedResources) === undefined
  )
    result = without(without(result, 'resources'), 'allocatedResources');
  for (const list of STATUS_LISTS) {
    if (result[list]?.some(hasDigests) === true) result = { ...result, [list]: result[list].map(withoutDigests) };
    const statuses = result[list];
    if (statuses?.some(hasHealth) !== true || release.has('ResourceHealthStatus')) continue;
    if (!STATUS_LISTS.some((each) => stored[each]?.some(hasHealth)))
      result = { ...result, [list]: statuses.map((one) => without(one, 'allocatedResourcesStatus')) };
  }
  return result;
}

function hasHealth(status: ContainerStatus): boolean {
  return 'allocatedResourcesStatus' in status;
}

/** ImageVolumeWithDigest */
function hasDigests({ volumeMounts }: ContainerStatus): boolean {
  return volumeMounts?.some((mount) => 'volumeStatus' in (mount as object)) === true;
}

function withoutDigests(status: ContainerStatus): ContainerStatus {
  const volumeMounts = status.volumeMounts?.map((mount) => without(mount as object, 'volumeStatus'));
  return volumeMounts === undefined ? status : { ...status, volumeMounts };
}

function without<T extends object>(part: T, field: string): T {
  if (!(field in part)) return part;
  const copy = { ...part };
  drop(copy, field);
  return copy;
}
