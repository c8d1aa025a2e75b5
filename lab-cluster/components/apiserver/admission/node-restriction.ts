// NodeRestriction: a kubelet may write only its own Node, its own lease and the pods bound to its node. It may not give
// its node labels that attract pods. Models plugin/pkg/admission/noderestriction.
// Simplified: the error for a rejected update of a claim does not list the changed fields.
import { certificateSigningRequests } from '../../../api/certificates/certificate-signing-request/kind.ts';
import type { CertificateSigningRequest } from '../../../api/certificates/certificate-signing-request/types.ts';
import { podCertificateRequests } from '../../../api/certificates/pod-certificate-request/kind.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { resourceSlices } from '../../../api/resource/resource-slice/kind.ts';
import type { ResourceSlice } from '../../../api/resource/types.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { parseRequest } from '../../../base/x509/certificate-request.ts';
import { nodeOf } from '../authz/node.ts';
import { nodeObjection } from './node-restriction/nodes.ts';
import { podCertificateObjection } from './node-restriction/pod-certificates.ts';
import { type Objection, podObjection } from './node-restriction/pods.ts';
import { tokenObjection } from './node-restriction/tokens.ts';
import { type AdmissionEnv, type AdmissionPlugin, type AdmissionRequest, isAbout } from './plugin.ts';

const LEASE_NAMESPACE = 'kube-node-lease';
const KUBELET_SIGNERS: ReadonlySet<string> = new Set([
  'kubernetes.io/kubelet-serving',
  'kubernetes.io/kube-apiserver-client-kubelet',
]);

export const nodeRestriction: AdmissionPlugin = {
  name: 'NodeRestriction',
  simplified: 'The error for a rejected update of a claim does not list the changed fields.',
  handles: ({ user, operation }) => operation !== 'CONNECT' && nodeOf(user) !== undefined,
  // This plugin changes nothing, but upstream runs it among the mutating ones, before the object is validated.
  mutate: (request, env) => {
    const node = nodeOf(request.user) ?? '';
    const why =
      node === ''
        ? `could not determine node from user ${JSON.stringify(request.user.name)}`
        : objection(request, node, env);
    return typeof why === 'string' ? forbiddenStatus(request.kind, request.name, why) : why;
  },
};

function objection(request: AdmissionRequest, node: string, env: AdmissionEnv): Objection {
  if (isAbout(request, pods)) return podObjection(request, node, env);
  if (isAbout(request, podCertificateRequests)) return podCertificateObjection(request, node, env);
  if (isAbout(request, resourceSlices)) return sliceObjection(request, node);
  if (isAbout(request, nodes)) return nodeObjection(request, node);
  if (isAbout(request, persistentVolumeClaims)) return claimObjection(request, node);
  if (isAbout(request, certificateSigningRequests)) return requestObjection(request, node);
  switch (request.kind.resource) {
    case 'serviceaccounts':
      return tokenObjection(request, node, env);
    case 'leases.coordination.k8s.io':
      if (request.namespace !== LEASE_NAMESPACE)
        return `can only access leases in the ${JSON.stringify(LEASE_NAMESPACE)} system namespace`;
      return request.name === node ? undefined : 'can only access node lease with the same name as the requesting node';
    case 'csinodes.storage.k8s.io':
      return request.name === node ? undefined : 'can only access CSINode with the same name as the requesting node';
    default:
      return undefined;
  }
}

function sliceObjection(
  { operation, object, oldObject = object }: AdmissionRequest<ResourceSlice>,
  node: string,
): Objection {
  if (operation === 'UPDATE' || oldObject.spec.nodeName === node) return undefined;
  return `can only ${operation.toLowerCase()} ResourceSlice with the same NodeName as the requesting node`;
}

function claimObjection(
  { operation, subresource, object, oldObject }: AdmissionRequest<PersistentVolumeClaim>,
  node: string,
): Objection {
  if (subresource !== 'status') return 'may only update PVC status';
  if (operation !== 'UPDATE' || oldObject === undefined) return `unexpected operation "${operation}"`;
  const fixed = (claim: PersistentVolumeClaim): object => {
    const { resourceVersion: _version, managedFields: _owners, ...metadata } = claim.metadata;
    const {
      capacity: _capacity,
      conditions: _conditions,
      allocatedResourceStatuses: _states,
      ...rest
    } = claim.status ?? {};
    const { allocatedResources: _allocated, ...status } = rest;
    return { ...claim, metadata, status };
  };
  const same = deepEqual(fixed(object), fixed(oldObject));
  return same
    ? undefined
    : `node ${JSON.stringify(node)} is not allowed to update fields other than status.quantity and status.conditions: `;
}

/** A kubelet may request kubelet certificates only for its own node. */
function requestObjection({ operation, object }: AdmissionRequest<CertificateSigningRequest>, node: string): Objection {
  if (operation !== 'CREATE') return undefined;
  const { signerName = '', request }: Partial<CertificateSigningRequest['spec']> = object.spec ?? {};
  if (!KUBELET_SIGNERS.has(signerName)) return undefined;
  const parsed = parseRequest(latinOfBase64(request ?? ''));
  if (!parsed.ok) return `unable to parse csr: ${parsed.why}`;
  const own = `system:node:${node}`;
  return parsed.value.commonName === own ? undefined : `can only create a node CSR with CN=${own}`;
}
