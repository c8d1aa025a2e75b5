// What a kubelet may do to pods: create mirror pods of its static pods, and delete, evict and report on pods bound to
// its node.
// Models admitPod, admitPodStatus and admitPodEviction of plugin/pkg/admission/noderestriction.
import { notFoundStatus } from '../../../../api/shared/errors/status-errors.ts';
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import type { Kind } from '../../../../api/kind.ts';
import { pods } from '../../../../api/core/pod/kind.ts';
import { nodes } from '../../../../api/core/node/kind.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { Volume } from '../../../../api/core/pod/spec/volume.ts';
import type { OwnerReference } from '../../../../api/shared/object/object.ts';
import type { Status } from '../../../../api/shared/errors/status.ts';
import { MIRROR } from '../../../../api/core/pod/validate/annotations.ts';
import { registryKey } from '../../storage/registry-key.ts';
import { type ReferencedResource, visitReferences } from '../../authz/pod-references.ts';
import type { AdmissionEnv, AdmissionRequest } from '../plugin.ts';

/** A message for a 403 error, or a complete error if an object is missing. */
export type Objection = string | Status | undefined;

export function podObjection(request: AdmissionRequest<Pod>, node: string, env: AdmissionEnv): Objection {
  const quoted = JSON.stringify(node);
  switch (request.subresource) {
    case undefined:
      return mainObjection(request, node, quoted, env);
    case 'status':
      return statusObjection(request, node, quoted);
    case 'eviction': {
      const pod = storedPod(request, env);
      if (pod === undefined) return missing(request.kind, request.name);
      return pod.spec.nodeName === node
        ? undefined
        : `node ${node} can only evict pods with spec.nodeName set to itself`;
    }
    default:
      return `unexpected pod subresource ${JSON.stringify(request.subresource)}, only 'status' and 'eviction' are allowed`;
  }
}

/** Upstream reads its informers here, whose errors name kinds in the singular. */
export function missing(kind: Kind, name: string): Status {
  return notFoundStatus({ ...kind, plural: kind.singular, resource: kind.singular }, name);
}

function storedPod({ namespace, name }: AdmissionRequest, { cache }: AdmissionEnv): Pod | undefined {
  return cache.get(pods, registryKey(pods, namespace, name));
}

function mainObjection(request: AdmissionRequest<Pod>, node: string, quoted: string, env: AdmissionEnv): Objection {
  const { operation, oldObject, object } = request;
  if (operation === 'CREATE') return creationObjection(object, node, quoted, env);
  if (operation !== 'DELETE')
    return `unexpected operation "${operation}", node ${quoted} can only create and delete mirror pods`;
  const isOwn = (oldObject ?? object).spec.nodeName === node;
  return isOwn ? undefined : `node ${quoted} can only delete pods with spec.nodeName set to itself`;
}

function statusObjection(
  { operation, object: pod, oldObject: existing }: AdmissionRequest<Pod>,
  node: string,
  quoted: string,
): Objection {
  if (operation !== 'UPDATE' || existing === undefined) return `unexpected operation "${operation}"`;
  if (existing.spec.nodeName !== node)
    return `node ${quoted} can only update pod status for pods with spec.nodeName set to itself`;
  if (!deepEqual(pod.metadata.labels ?? {}, existing.metadata.labels ?? {}))
    return `node ${quoted} cannot update labels through pod status`;
  const claims = ({ status }: Pod): unknown =>
    (status as { readonly resourceClaimStatuses?: unknown } | undefined)?.resourceClaimStatuses;
  return deepEqual(claims(pod) ?? [], claims(existing) ?? [])
    ? undefined
    : `node ${quoted} cannot update resource claim statues`;
}

function creationObjection({ metadata, spec }: Pod, node: string, quoted: string, env: AdmissionEnv): Objection {
  if (metadata.annotations?.[MIRROR] === undefined) {
    return `pod does not have "${MIRROR}" annotation, node ${quoted} can only create mirror pods`;
  }
  if (spec.nodeName !== node) return `node ${quoted} can only create pods with spec.nodeName set to itself`;
  return (
    ownerObjection(metadata.ownerReferences ?? [], node, quoted, env) ?? referenceObjection({ metadata, spec }, quoted)
  );
}

/** The node must own its mirror pods, so that they are deleted with it. */
function ownerObjection(
  owners: readonly OwnerReference[],
  node: string,
  quoted: string,
  { cache }: AdmissionEnv,
): Objection {
  const only = `node ${quoted} can only create pods with`;
  if (owners.length > 1) return `${only} a single owner reference set to itself`;
  const [owner] = owners;
  if (owner === undefined || owner.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node) {
    return `${only} an owner reference set to itself`;
  }
  if (owner.controller !== true) return `${only} a controller owner reference set to itself`;
  if (owner.blockOwnerDeletion === true) return `node ${quoted} must not set blockOwnerDeletion on an owner reference`;
  const found = cache.get(nodes, registryKey(nodes, undefined, node));
  if (found === undefined) return missing(nodes, node);
  const { uid } = found.metadata;
  return owner.uid === uid ? undefined : `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`;
}

/**
 * Static pods run without the API server, so they may not refer to its objects. Models HasAPIObjectReference of
 * pkg/api/pod.
 */
function referenceObjection(pod: Pick<Pod, 'metadata' | 'spec'>, quoted: string): Objection {
  const reached = new Set<ReferencedResource>();
  visitReferences(pod, (resource) => void reached.add(resource));
  const { resourceClaims = [], volumes = [] } = pod.spec;
  const first =
    IN_ORDER.find((resource) => reached.has(resource)) ??
    (resourceClaims.length > 0 ? 'resourceclaims' : volumes.map(referenceOf).find((what) => what !== undefined));
  return first === undefined ? undefined : `node ${quoted} can not create pods that reference ${first}`;
}

const IN_ORDER: readonly ReferencedResource[] = ['serviceaccounts', 'secrets', 'configmaps'];
/** What a volume refers to, by the field of its source. */
const REFERENCES: Readonly<Record<string, string>> = {
  configMap: 'configmaps (via configmap volumes)',
  secret: 'secrets (via secret volumes)',
  csi: 'csidrivers (via CSI volumes)',
  glusterfs: 'endpoints (via glusterFS volumes)',
  persistentVolumeClaim: 'persistentvolumeclaims',
  ephemeral: 'persistentvolumeclaims (via ephemeral volumes)',
  azureFile: 'secrets (via azureFile volumes)',
};
const PROJECTED_REFERENCES: Readonly<Record<string, string>> = {
  configMap: 'configmaps (via projected volumes)',
  secret: 'secrets (via projected volumes)',
  serviceAccountToken: 'serviceaccounts (via projected volumes)',
  clusterTrustBundle: 'clustertrustbundles',
  podCertificate: 'podcertificates',
};

function referenceOf(volume: Volume): string | undefined {
  const sources = volume.projected?.sources ?? [];
  return (
    firstOf(REFERENCES, volume) ??
    sources.map((source) => firstOf(PROJECTED_REFERENCES, source)).find((what) => what !== undefined)
  );
}

function firstOf(names: Readonly<Record<string, string>>, of: object): string | undefined {
  const field = Object.keys(names).find((name) => (of as Readonly<Record<string, unknown>>)[name] !== undefined);
  return field === undefined ? undefined : names[field];
}
