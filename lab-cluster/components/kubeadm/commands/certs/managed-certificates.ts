// The certificates that `kubeadm certs` checks and renews, and the settings that it needs for that.
// Models cmd/kubeadm/app/phases/certs/renewal.
import { parseAllDocuments } from 'yaml';
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../../api/shared/yaml/yaml-reader.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { parseDurationMs } from '../../../../base/text/duration.ts';
import { type Certificate, certificatesIn } from '../../../../base/x509/certificate.ts';
import { handshake } from '../../../client/credentials/handshake.ts';
import { readKubeconfig } from '../../../client/credentials/kubeconfig.ts';
import { createNetTransport } from '../../../client/net-transport.ts';
import { API_PORT, PKI } from '../../installed/cluster-configuration.ts';
import { dateMsOf } from '../../pki-phases.ts';
import { YEAR_MS } from '../../pki/certify.ts';
import { type AuthorityName, KUBERNETES_FOLDER } from '../../pki/profiles.ts';
import { type Call, fail, type Flags } from '../../subcommand.ts';

export interface Managed {
  /** `etcd-server`, `admin.conf` */
  readonly name: string;
  readonly authority: AuthorityName;
  readonly description: string;
}

export interface CertificateSettings {
  readonly folder: string;
  readonly clusterName: string;
  readonly server: string;
  readonly lifetimeMs: number;
  readonly hasLocalEtcd: boolean;
}

const EMBEDDED = 'certificate embedded in the kubeconfig file for the';

export const MANAGED: readonly Managed[] = [
  { name: 'admin.conf', authority: 'ca', description: `${EMBEDDED} admin to use and for kubeadm itself` },
  { name: 'apiserver', authority: 'ca', description: 'certificate for serving the Kubernetes API' },
  { name: 'apiserver-etcd-client', authority: 'etcd/ca', description: 'certificate the apiserver uses to access etcd' },
  {
    name: 'apiserver-kubelet-client',
    authority: 'ca',
    description: 'certificate for the API server to connect to kubelet',
  },
  { name: 'controller-manager.conf', authority: 'ca', description: `${EMBEDDED} controller manager to use` },
  {
    name: 'etcd-healthcheck-client',
    authority: 'etcd/ca',
    description: 'certificate for liveness probes to healthcheck etcd',
  },
  { name: 'etcd-peer', authority: 'etcd/ca', description: 'certificate for etcd nodes to communicate with each other' },
  { name: 'etcd-server', authority: 'etcd/ca', description: 'certificate for serving etcd' },
  { name: 'front-proxy-client', authority: 'front-proxy-ca', description: 'certificate for the front proxy client' },
  { name: 'scheduler.conf', authority: 'ca', description: `${EMBEDDED} scheduler manager to use` },
  { name: 'super-admin.conf', authority: 'ca', description: `${EMBEDDED} super-admin` },
];

export const CONFIG_FLAG: Flags = { config: { type: 'string', help: 'A file with the ClusterConfiguration to use.' } };

export const PLACE_FLAGS: Flags = {
  ...CONFIG_FLAG,
  'cert-dir': { type: 'string', default: PKI, help: 'The folder of the certificates.' },
  kubeconfig: {
    type: 'string',
    default: `${KUBERNETES_FOLDER}/admin.conf`,
    help: "The kubeconfig for reading the cluster's configuration.",
  },
};

/** Without `.crt`. */
export function pathOf({ name }: Pick<Managed, 'name'>, folder: string): string {
  return name.endsWith('.conf') ? `${KUBERNETES_FOLDER}/${name}` : `${folder}/${name.replace(/^etcd-/, 'etcd/')}`;
}

/** Undefined if the file is missing. */
export function loadManaged(call: Call, name: string, folder: string): Certificate | undefined {
  const path = pathOf({ name }, folder);
  const isEmbedded = name.endsWith('.conf');
  const text = call.readFile(isEmbedded ? path : `${path}.crt`);
  if (text === undefined) return undefined;
  const config = isEmbedded ? readKubeconfig((file) => call.readFile(file), path) : undefined;
  if (config?.ok === false) fail(`failed to load kubeConfig file ${path}: ${config.problem}`);
  const problem = isEmbedded
    ? `kubeConfig file ${path} does not have an embedded client certificate`
    : `failed to load existing certificate ${name}: error reading ${path}.crt: data does not contain any valid RSA or ECDSA certificates`;
  return certificatesIn(config?.value.certificate ?? text)[0] ?? fail(problem);
}

/** `prefix`: of the lines that say where the configuration comes from. Without it, there are none. */
export function* loadSettings(call: Call, prefix?: string): Task<CertificateSettings> {
  const config = call.isGiven('config') ? fromFile(call, call.flag('config')) : yield* fromCluster(call, prefix);
  const text = (name: string): string => (typeof config[name] === 'string' ? config[name] : '');
  const lifetimeMs = parseDurationMs(text('certificateValidityPeriod'));
  const endpoint = text('controlPlaneEndpoint') || call.sim.machine.address;
  return {
    folder: text('certificatesDir') || call.flag('cert-dir') || PKI,
    clusterName: text('clusterName') || 'kubernetes',
    server: `https://${endpoint}${endpoint.includes(':') ? '' : `:${API_PORT}`}`,
    lifetimeMs: typeof lifetimeMs === 'number' ? lifetimeMs : YEAR_MS,
    hasLocalEtcd: !(isPlainObject(config['etcd']) && 'external' in config['etcd']),
  };
}

type Fields = Readonly<Record<string, unknown>>;

function fromFile(call: Call, path: string): Fields {
  const text =
    call.readFile(path) ?? fail(`unable to read config from "${path}" : open ${path}: no such file or directory`);
  const values = parseAllDocuments(text).map((document) => {
    const read = document.errors.length === 0 ? readYaml(document.toString()) : undefined;
    return read?.ok === true ? read.value : fail(`error converting YAML to JSON: "${path}" is not valid YAML`);
  });
  const known = values
    .filter(isPlainObject)
    .filter(({ kind }) => kind === 'ClusterConfiguration' || kind === 'InitConfiguration');
  if (known.length === 0) fail('no InitConfiguration or ClusterConfiguration kind was found in the YAML file');
  return known.find(({ kind }) => kind === 'ClusterConfiguration') ?? {};
}

function* fromCluster(call: Call, prefix: string | undefined): Task<Fields> {
  const credentials = readKubeconfig(
    (file) => call.readFile(file),
    call.flag('kubeconfig') || `${KUBERNETES_FOLDER}/admin.conf`,
  );
  if (!credentials.ok) return {};
  const connected = handshake(call.sim.machine, credentials.value, dateMsOf(call));
  const path = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config';
  const reply = connected.ok
    ? yield* createNetTransport(call.sim).send({ ...connected.value.identity, method: 'GET', path }, call.ctx)
    : undefined;
  const map =
    reply?.ok === true && reply.value.code === 200
      ? (reply.value.body as { readonly data?: Readonly<Record<string, string>> })
      : undefined;
  const read = readYaml(map?.data?.['ClusterConfiguration'] ?? '');
  const config = read.ok && isPlainObject(read.value) ? read.value : undefined;
  const lines = [
    'Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...',
    "Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
    ...(config ? [] : ['Error reading configuration from the Cluster. Falling back to default configuration']),
  ];
  if (prefix !== undefined) yield* call.say(...lines.map((line) => `[${prefix}] ${line}`), '');
  // As in kubeadm, the flag wins over the cluster's folder.
  return { ...config, ...(call.isGiven('cert-dir') && { certificatesDir: '' }) };
}
