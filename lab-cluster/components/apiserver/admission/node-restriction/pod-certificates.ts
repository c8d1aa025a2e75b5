// A kubelet may request certificates only for the pods of its node. Models admitPodCertificateRequest of
// noderestriction.
// Simplified: the error about a signer that the pod does not use has our own words.
import type { PodCertificateRequest } from '../../../../api/certificates/pod-certificate-request/types.ts';
import { nodes } from '../../../../api/core/node/kind.ts';
import { pods } from '../../../../api/core/pod/kind.ts';
import { serviceAccounts } from '../../../../api/core/service-account/kind.ts';
import { plainFailure } from '../../../../api/shared/errors/status-errors.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { registryKey } from '../../storage/registry-key.ts';
import type { AdmissionEnv, AdmissionRequest } from '../plugin.ts';
import { mayDoForSigner } from '../signer-access.ts';
import type { Objection } from './pods.ts';

export function podCertificateObjection(
  { operation, namespace, object: { spec }, user }: AdmissionRequest<PodCertificateRequest>,
  node: string,
  { cache, authorizers }: AdmissionEnv,
): Objection {
  if (operation !== 'CREATE') return `unexpected operation ${operation}`;
  const {
    nodeName = '',
    nodeUID = '',
    podName = '',
    podUID = '',
    serviceAccountName: account = '',
    serviceAccountUID = '',
    signerName = '',
  } = spec;
  if (nodeName !== node)
    return `PodCertificateRequest.Spec.NodeName="${nodeName}", which is not the requesting node "${node}"`;
  const named = `pod "${namespace}/${podName}"`;
  const subject = `PodCertificateRequest for ${named}`;
  // These are errors of the server, so that the kubelet tries again: a cache may be behind.
  const ownUid = cache.get(nodes, registryKey(nodes, undefined, node))?.metadata.uid ?? '';
  if (ownUid !== nodeUID)
    return plainFailure(`${subject} names node UID "${nodeUID}", inconsistent with the running node ("${ownUid}")`);
  const pod = cache.get(pods, registryKey(pods, namespace, podName));
  if (pod === undefined)
    return plainFailure(`while retrieving ${named} named in the PodCertificateRequest: pod "${podName}" not found`);
  if (pod.metadata.uid !== podUID)
    return plainFailure(
      `${subject} contains pod UID ("${podUID}") which differs from running pod "${pod.metadata.uid}"`,
    );
  if (pod.spec.nodeName !== node) return `${named} is not running on node "${node}" named in the PodCertificateRequest`;
  if (pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return `${named} is a mirror pod`;
  if (pod.spec.serviceAccountName !== account)
    return `${subject} contains serviceAccountName ("${account}") that differs from running pod ("${pod.spec.serviceAccountName}")`;
  const accountUid = cache.get(serviceAccounts, registryKey(serviceAccounts, namespace, account))?.metadata.uid ?? '';
  if (accountUid !== serviceAccountUID)
    return plainFailure(
      `${subject} names service account UID "${serviceAccountUID}", which differs from the running service account ("${accountUid}")`,
    );
  const sources = (pod.spec.volumes ?? []).flatMap(({ projected }) => projected?.sources ?? []);
  const isMounted = sources.some((source) => valueAt(source, ['podCertificate', 'signerName']) === signerName);
  if (isMounted || mayDoForSigner(authorizers, user, 'request-podcertificate-signer', signerName)) return undefined;
  return `${named} mounts no podCertificate of signer "${signerName}"`;
}
