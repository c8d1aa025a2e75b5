// Gets the contents of the projections clusterTrustBundle and podCertificate. Models
// pkg/kubelet/{clustertrustbundle,podcertificate}.
// Simplified: every key is ECDSAP256. The kubelet looks for the signer's answer only when it mounts or updates the
// volume, and sends no event for an overdue renewal.
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { clusterTrustBundles } from '../../../api/certificates/cluster-trust-bundle/kind.ts';
import { podCertificateRequests } from '../../../api/certificates/pod-certificate-request/kind.ts';
import type { CertificateProjection, TrustBundleProjection } from '../../../api/core/pod/spec/volume.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { serviceAccounts } from '../../../api/core/service-account/kind.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { matchesSelector, type Parsed } from '../../../api/shared/selectors/selector.ts';
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { base64Of } from '../../../base/text/base64.ts';
import { createRequest } from '../../../base/x509/issue.ts';
import { pemBlocks, pemOf } from '../../../base/x509/pem.ts';
import { ellipticKeyAsPkcs8 } from '../../../base/x509/private-key.ts';
import { clusterPkiOf } from '../../kubeadm/pki/cluster-pki.ts';
import type { VolumeReaders } from './volume-readers.ts';

interface Credential {
  readonly key: string;
  readonly chain: string;
  readonly refreshAt: string;
}

interface PendingRequest {
  readonly name: string;
  readonly key: string;
}

interface CertificateState {
  pending?: PendingRequest | undefined;
  /** It stays in the volume until the next one is issued. */
  issued?: Credential;
  /** After a refusal the kubelet asks no more. */
  refusal?: string;
}

const NO_NAMES = { commonName: '', subject: {}, dnsNames: [], emailAddresses: [], ipAddresses: [], uris: [] };

/** Each key is the uid of a pod, a slash, and the place of the projection in that pod. */
export function certificateStates(machine: Machine): Map<string, CertificateState> {
  return slot(machine.kernel, 'podCertificates', () => new Map());
}

/** The certificates of the chosen bundles as PEM, each once. */
export function* trustAnchors(
  ctx: Context,
  { sim, client }: VolumeReaders,
  source: TrustBundleProjection,
): Task<Parsed<string>> {
  if (!releaseOf(sim).has('ClusterTrustBundleProjection'))
    return { ok: false, problem: 'ClusterTrustBundle projection is not supported in static kubelet mode' };
  const { name, signerName, labelSelector, optional } = source;
  const list = yield* client.list(ctx, clusterTrustBundles);
  if (!list.ok) return { ok: false, problem: `while listing ClusterTrustBundles: ${list.status.message}` };
  const bundles = list.value.items.filter(({ metadata, spec }) =>
    name === undefined
      ? spec.signerName === signerName && matchesSelector(labelSelector, metadata.labels)
      : metadata.name === name,
  );
  if (bundles.length === 0 && optional !== true) {
    const problem =
      name === undefined
        ? 'combination of signerName and labelSelector matched zero ClusterTrustBundles'
        : `while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io "${name}" not found`;
    return { ok: false, problem };
  }
  const anchors = bundles.flatMap(({ spec }) =>
    pemBlocks(spec.trustBundle).map(({ bytes }) => pemOf('CERTIFICATE', bytes)),
  );
  return { ok: true, value: [...new Set(anchors)].sort().join('') };
}

/** Returns the pod's key and certificates, or why it has none. Asks for new ones when they are due. */
export function* podCredential(
  ctx: Context,
  readers: VolumeReaders,
  pod: Pod,
  place: string,
  source: CertificateProjection,
): Task<Credential | string> {
  const { sim } = readers;
  if (!releaseOf(sim).has('PodCertificateRequest')) return 'unimplemented';
  const states = certificateStates(sim.machine);
  const id = `${pod.metadata.uid}/${place}`;
  const state = states.get(id) ?? {};
  states.set(id, state);
  yield* readAnswer(ctx, readers, pod, state);
  if (state.refusal !== undefined) return state.refusal;
  const isDue = state.issued === undefined || parseDateMs(state.issued.refreshAt) <= parseDateMs(sim.clock.timestamp);
  if (isDue) state.pending ??= yield* sendRequest(ctx, readers, pod, source);
  return state.issued ?? 'credential bundle is not issued yet';
}

function* readAnswer(ctx: Context, { client }: VolumeReaders, pod: Pod, state: CertificateState): Task<void> {
  if (state.pending === undefined) return;
  const { name, key } = state.pending;
  const read = yield* client.get(ctx, podCertificateRequests, pod.metadata.namespace, name);
  if (!read.ok) {
    if (read.status.code === 404) state.pending = undefined;
    return;
  }
  const { conditions: [answer] = [], certificateChain = '', beginRefreshAt = '' } = read.value.status;
  if (answer === undefined) return;
  state.pending = undefined;
  const details = `reason=${JSON.stringify(answer.reason ?? '')} message=${JSON.stringify(answer.message ?? '')}`;
  if (answer.type === 'Issued') state.issued = { key, chain: certificateChain, refreshAt: beginRefreshAt };
  else state.refusal = `PodCertificateRequest was permanently ${answer.type.toLowerCase()}: ${details}`;
}

function* sendRequest(
  ctx: Context,
  { sim, client, node }: VolumeReaders,
  pod: Pod,
  source: CertificateProjection,
): Task<PendingRequest | undefined> {
  const { name, namespace = '', uid } = pod.metadata;
  const account = yield* client.get(ctx, serviceAccounts, namespace, pod.spec.serviceAccountName ?? 'default');
  if (!account.ok || node === undefined) return undefined;
  const key = ellipticKeyAsPkcs8(clusterPkiOf(sim.machine).key(sim.rng.uuid()));
  const { signerName = '', maxExpirationSeconds, userAnnotations } = source;
  const created = yield* client.create(ctx, podCertificateRequests, {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'PodCertificateRequest',
    metadata: { generateName: 'req-', namespace, ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid }] },
    spec: {
      signerName,
      podName: name,
      podUID: uid,
      serviceAccountName: account.value.metadata.name,
      serviceAccountUID: account.value.metadata.uid,
      nodeName: node.metadata.name,
      nodeUID: node.metadata.uid,
      stubPKCS10Request: base64Of(pemBlocks(createRequest(key, NO_NAMES).pem)[0]?.bytes ?? []),
      ...(maxExpirationSeconds !== undefined && { maxExpirationSeconds }),
      ...(userAnnotations !== undefined && { unverifiedUserAnnotations: userAnnotations }),
    },
  });
  return created.ok ? { name: created.value.metadata.name, key } : undefined;
}
