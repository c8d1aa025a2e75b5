// Default values for a pod. Writes only absent fields, so a pod that already has all defaults does not change.
// Models pkg/apis/core/v1/defaults.go and zz_generated.defaults.go.
import { type Editable, writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { readImageTag } from './image-reference.ts';
import { setEarlyPodRequests } from './pod-level/defaults.ts';
import type { Container, LifecycleHandler, Probe } from './spec/container.ts';
import type { PodSpec } from './spec/pod-spec.ts';
import type { Volume } from './spec/volume.ts';
import type { Pod } from './types.ts';
import { setClaimSpecDefaults, setVolumeSourceDefaults } from './volume-defaults.ts';

const GRACE_SECONDS = 30;
const FILE_MODE = 0o644;
const TOKEN_SECONDS = 3600;

export function setPodDefaults(pod: Pod, release: Release): void {
  const draft: { spec?: PodSpec; status?: Pod['status'] } = pod;
  const spec: Editable<PodSpec> = (draft.spec ??= { containers: [] });
  draft.status ??= {};
  setPodSpecDefaults(spec);
  setRequestDefaults(spec, release);
  // A negative grace period means one second.
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) spec.terminationGracePeriodSeconds = 1;
  spec.enableServiceLinks ??= true;
  if (spec.hostNetwork === true) setHostPorts(spec);
}

/**
 * With `hostNetwork`, a container's port is the node's port. Templates do not get this default; the pods made from them
 * do.
 */
function setHostPorts({ containers, initContainers = [] }: PodSpec): void {
  for (const container of [...containers, ...initContainers])
    for (const port of writable(container).ports ?? [])
      if (port.containerPort !== undefined) port.hostPort ??= port.containerPort;
}

/** Also for pod templates. Unlike pods, their containers do not get requests from their limits. */
export function setPodSpecDefaults(spec: PodSpec): void {
  const draft = writable(spec);
  draft.containers ??= [];
  draft.restartPolicy ??= 'Always';
  draft.terminationGracePeriodSeconds ??= GRACE_SECONDS;
  draft.dnsPolicy ??= 'ClusterFirst';
  draft.securityContext ??= {};
  draft.schedulerName ??= 'default-scheduler';
  // The two fields have the same meaning. The newer one, `serviceAccountName`, wins.
  const account = draft.serviceAccountName ?? draft.serviceAccount;
  if (account !== undefined) draft.serviceAccountName = draft.serviceAccount = account;
  for (const container of spec.containers) setContainerDefaults(container);
  if (spec.initContainers !== undefined) for (const container of spec.initContainers) setContainerDefaults(container);
  if (spec.ephemeralContainers !== undefined)
    for (const container of spec.ephemeralContainers) setContainerDefaults(container);
  if (spec.volumes !== undefined) for (const volume of spec.volumes) setVolumeDefaults(volume);
}

function setContainerDefaults(container: Container): void {
  const draft = writable(container);
  draft.imagePullPolicy ??= pullPolicyOf(container.image ?? '');
  draft.terminationMessagePath ??= '/dev/termination-log';
  draft.terminationMessagePolicy ??= 'File';
  draft.resources ??= {};
  if (draft.ports !== undefined) {
    for (const port of draft.ports) port.protocol ??= 'TCP';
  }
  for (const { valueFrom } of draft.env ?? []) {
    if (valueFrom?.fieldRef !== undefined) valueFrom.fieldRef.apiVersion ??= 'v1';
    if (valueFrom?.resourceFieldRef !== undefined) valueFrom.resourceFieldRef.divisor ??= '0';
    if (valueFrom?.fileKeyRef !== undefined) valueFrom.fileKeyRef.optional ??= false;
  }
  setProbeDefaults(container.livenessProbe);
  setProbeDefaults(container.readinessProbe);
  setProbeDefaults(container.startupProbe);
  setHandlerDefaults(container.lifecycle?.postStart);
  setHandlerDefaults(container.lifecycle?.preStop);
}

/**
 * Images with the tag `latest`, explicit or implied, are always pulled. Other tags, and invalid names, are pulled if
 * not present.
 */
function pullPolicyOf(image: string): 'Always' | 'IfNotPresent' {
  return readImageTag(image)?.tag === 'latest' ? 'Always' : 'IfNotPresent';
}

function setProbeDefaults(probe: Probe | undefined): void {
  if (probe === undefined) return;
  const draft = writable(probe);
  draft.timeoutSeconds ||= 1;
  draft.periodSeconds ||= 10;
  draft.successThreshold ||= 1;
  draft.failureThreshold ||= 3;
  if (draft.grpc !== undefined) draft.grpc.service ??= '';
  setHandlerDefaults(probe);
}

function setHandlerDefaults(handler: LifecycleHandler | undefined): void {
  if (handler?.httpGet === undefined) return;
  const action = writable(handler.httpGet);
  action.path ||= '/';
  action.scheme ||= 'HTTP';
  for (const header of action.httpHeaders ?? []) header.value ??= '';
}

function setVolumeDefaults(volume: Volume): void {
  const draft = writable(volume);
  if (draft.secret !== undefined) draft.secret.defaultMode ??= FILE_MODE;
  if (draft.configMap !== undefined) draft.configMap.defaultMode ??= FILE_MODE;
  if (draft.downwardAPI !== undefined) {
    draft.downwardAPI.defaultMode ??= FILE_MODE;
    for (const item of draft.downwardAPI.items ?? []) setDownwardDefaults(item);
  }
  if (draft.projected !== undefined) {
    draft.projected.defaultMode ??= FILE_MODE;
    // Upstream prints this list as null when it is empty.
    (draft.projected as { sources?: unknown }).sources ??= null;
    for (const source of draft.projected.sources ?? []) {
      if (source.serviceAccountToken !== undefined) source.serviceAccountToken.expirationSeconds ??= TOKEN_SECONDS;
      for (const item of source.downwardAPI?.items ?? []) setDownwardDefaults(item);
    }
  }
  setVolumeSourceDefaults(draft);
  setClaimTemplateDefaults(volume);
  if (draft.image !== undefined) draft.image.pullPolicy ??= pullPolicyOf(draft.image.reference ?? '');
  if (isSourceless(volume)) draft.emptyDir = {};
}

function setDownwardDefaults(item: {
  fieldRef?: { apiVersion?: string };
  resourceFieldRef?: { divisor?: string };
}): void {
  if (item.fieldRef !== undefined) item.fieldRef.apiVersion ??= 'v1';
  if (item.resourceFieldRef !== undefined) item.resourceFieldRef.divisor ??= '0';
}

/** Sets the defaults in the claim template of an ephemeral volume. */
function setClaimTemplateDefaults(volume: Volume): void {
  const ephemeral = volume['ephemeral'] as { volumeClaimTemplate?: { metadata?: object; spec?: object } } | undefined;
  const claim = ephemeral?.volumeClaimTemplate;
  if (claim !== undefined) claim.metadata ??= {};
  if (claim?.spec !== undefined) setClaimSpecDefaults(claim.spec);
}

function isSourceless(volume: Volume): boolean {
  for (const key in volume) if (key !== 'name' && volume[key] !== undefined) return false;
  return true;
}

/** A container that has a limit but no request for a resource requests as much as the limit. */
function setRequestDefaults(spec: PodSpec, release: Release): void {
  for (const container of spec.containers) fillRequests(container);
  if (spec.initContainers !== undefined) for (const container of spec.initContainers) fillRequests(container);
  setEarlyPodRequests(spec, release);
}

function fillRequests(container: Container): void {
  const limits = container.resources?.limits;
  if (limits === undefined) return;
  const resources = writable(container).resources as { requests?: Record<string, string> };
  for (const resource in limits) {
    if (resources.requests?.[resource] === undefined)
      resources.requests = { ...resources.requests, [resource]: limits[resource] as string };
  }
}
