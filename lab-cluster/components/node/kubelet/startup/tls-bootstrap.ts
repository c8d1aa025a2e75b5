// Gets a kubelet its client certificate: it sends a CertificateSigningRequest with the bootstrap token, and waits for
// the signature.
// Models pkg/kubelet/certificate/bootstrap and client-go/util/certificate. Simplified: the certificate is not rotated.
import { certificateSigningRequests } from '../../../../api/certificates/certificate-signing-request/kind.ts';
import { releaseOf } from '../../../../api/shared/releases/process-release.ts';
import { userAgentOf } from '../../../../api/shared/requests/release.ts';
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import type { Context, Sim, Task } from '../../../../base/sim/sim.ts';
import { sleep } from '../../../../base/sim/task.ts';
import { base64OfLatin, latinOfBase64 } from '../../../../base/text/base64.ts';
import { secondText } from '../../../../base/x509/certificate.ts';
import { createRequest } from '../../../../base/x509/issue.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { filesOf } from '../../../../unix/files/volume-files.ts';
import type { Client, Transport } from '../../../client/client.ts';
import type { Credentials } from '../../../client/credentials/kubeconfig.ts';
import { createClient } from '../../../client/rest-client.ts';
import { clusterPkiOf } from '../../../kubeadm/pki/cluster-pki.ts';
import { ApiConnection } from '../../api-connection.ts';
import { writeJournal } from '../../journal.ts';
import { makeFolders } from '../../make-folders.ts';
import { hostFiles } from '../../pod-volumes.ts';
import { reportTrouble, troubleOf } from '../trouble.ts';

export interface Bootstrap {
  readonly nodeName: string;
  /** Those of the bootstrap kubeconfig. */
  readonly credentials: Credentials;
  /** Where the kubelet writes its own kubeconfig. */
  readonly kubeconfig: string;
  readonly certificateFolder: string;
  readonly transport: Transport;
  /** It gets the new certificate. */
  readonly connection: ApiConnection;
}

const FIRST_WAIT_MS = 100;
const MAX_WAIT_MS = 5_000;
/** A request that takes longer waits for an administrator. */
const PATIENT_AFTER_MS = 1_000;
const PLACE = 'certificate_manager.go:596';

export function* requestCertificate(sim: Sim, bootstrap: Bootstrap, ctx: Context): Task<void> {
  const { nodeName, credentials, transport, connection } = bootstrap;
  const report = (problem: string | undefined): void =>
    reportTrouble(sim, PLACE, 'Failed while requesting a signed certificate from the control plane', problem);
  const user = { name: 'system:anonymous', groups: [] };
  const options = { name: sim.name, user, userAgent: userAgentOf(releaseOf(sim), 'kubelet') };
  const client = createClient(sim, new ApiConnection(sim, transport, credentials, report), options);
  // The certificate opens the cluster's real port, so its key must not follow from the seed alone.
  const key = clusterPkiOf(sim.machine).key(sim.rng.uuid());
  const names = { dnsNames: [], emailAddresses: [], ipAddresses: [], uris: [] };
  const { pem } = createRequest(key, {
    ...names,
    commonName: `system:node:${nodeName}`,
    subject: { organizations: ['system:nodes'] },
  });
  const certificate = yield* awaitCertificate(sim, { client, request: pem, report }, ctx);
  writeFiles(sim, bootstrap, `${certificate}${key}`);
  writeJournal(
    sim,
    'kubelet',
    'I',
    'transport.go:147',
    () => '"Certificate rotation detected, shutting down client connections"',
  );
  connection.use({ ...credentials, certificate, key, token: '' });
}

interface Requester {
  readonly client: Client;
  readonly request: string;
  readonly report: (problem: string) => void;
}

function* awaitCertificate(sim: Sim, { client, request, report }: Requester, start: Context): Task<string> {
  const spec = {
    request: base64OfLatin(request),
    signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
    usages: ['digital signature', 'client auth'],
  };
  const draft = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec,
  } as const;
  let name: string | undefined;
  for (let waitMs = FIRST_WAIT_MS; ; waitMs = Math.min(waitMs * 2, MAX_WAIT_MS)) {
    const ctx = { span: start.span, background: waitMs > PATIENT_AFTER_MS };
    const read = yield* name === undefined
      ? client.create(ctx, certificateSigningRequests, draft)
      : client.get(ctx, certificateSigningRequests, undefined, name);
    if (read.ok) {
      name = read.value.metadata.name;
      const { certificate = '', conditions = [] } = read.value.status ?? {};
      if (certificate !== '') return latinOfBase64(certificate);
      const [first] = conditions;
      const state =
        first === undefined
          ? `is not approved: kubectl certificate approve ${name}`
          : `is ${first.type}, and not signed`;
      const problem = `certificate signing request ${name} ${state}`;
      if (ctx.background && troubleOf(sim.machine) !== problem) report(problem);
    } else if (read.status.reason === 'NotFound') name = undefined;
    else if (read.status.code !== 0) report(`cannot create certificate signing request: ${read.status.message}`);
    yield* sleep(sim, waitMs, ctx.background);
  }
}

function writeFiles(
  { machine, clock }: Sim,
  { credentials, kubeconfig, certificateFolder }: Bootstrap,
  pair: string,
): void {
  const dateMs = clock.calendar.dateUs(clock.nowUs) / 1000;
  const files = filesOf(hostFiles(machine), { nowS: Math.floor(dateMs / 1000) });
  const dated = `${certificateFolder}/kubelet-client-${secondText(dateMs).slice(0, 19).replace(/[T:]/g, '-')}.pem`;
  const current = `${certificateFolder}/kubelet-client-current.pem`;
  const { server, authority, isInsecure } = credentials;
  const trust = isInsecure
    ? { 'insecure-skip-tls-verify': true }
    : { 'certificate-authority-data': base64OfLatin(authority) };
  const text = yamlText({
    apiVersion: 'v1',
    clusters: [{ cluster: { ...trust, server }, name: 'default-cluster' }],
    contexts: [
      { context: { cluster: 'default-cluster', namespace: 'default', user: 'default-auth' }, name: 'default-context' },
    ],
    'current-context': 'default-context',
    kind: 'Config',
    users: [{ name: 'default-auth', user: { 'client-certificate': current, 'client-key': current } }],
  });
  for (const [path, content] of [
    [dated, pair],
    [kubeconfig, text],
  ].map((texts) => texts.map(toBytes) as [string, string])) {
    makeFolders(files, path.slice(0, path.lastIndexOf('/')));
    files.writeFile(path, content);
    files.changeMode(path, 0o600);
  }
  files.remove(toBytes(current));
  files.symbolicLink(toBytes(dated), toBytes(current));
}
