// Makes the configuration of a run from the defaults, the file of `--config` and the flags, or reads it from the
// cluster.
import { configMaps } from '../../../api/core/config-map/kind.ts';
import { machineRelease } from '../../../api/shared/releases/process-release.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { type Api, must } from '../api.ts';
import {
  API_PORT,
  type ClusterConfiguration,
  DEFAULT_CONFIGURATION,
  withInstalledGates,
} from '../installed/cluster-configuration.ts';
import { type Call, fail } from '../subcommand.ts';
import { type Documents, overlaid, parseDocuments } from './documents.ts';
import {
  DEFAULT_TOKEN,
  defaultNode,
  endpointOfFlags,
  type InitConfiguration,
  type JoinConfiguration,
  registrationOfFlags,
} from './node-configuration.ts';
import { checkInit, checkJoin, checkSupported, versionOf } from './validate.ts';

export interface InitSettings {
  readonly init: InitConfiguration;
  readonly cluster: ClusterConfiguration;
}

export function initSettings(call: Call, documents: Documents): InitSettings {
  if (call.isGiven('config') && !documents.has('InitConfiguration') && !documents.has('ClusterConfiguration'))
    fail('no InitConfiguration or ClusterConfiguration kind was found in the YAML file');
  const flag = (name: string): string => call.flag(name);
  const sans = call.list('apiserver-cert-extra-sans');
  // Simplified: on bare machines, the gates of the whole cluster are defaults of kubeadm.
  const ofFlags = overlaid(withInstalledGates(machineRelease(call.sim.machine)), {
    apiServer: sans.length === 0 ? {} : { certSANs: sans },
    certificatesDir: flag('cert-dir'),
    controlPlaneEndpoint: flag('control-plane-endpoint'),
    imageRepository: flag('image-repository'),
    kubernetesVersion: flag('kubernetes-version'),
    networking: {
      dnsDomain: flag('service-dns-domain'),
      podSubnet: flag('pod-network-cidr'),
      serviceSubnet: flag('service-cidr'),
    },
  });
  const cluster = withDocument(ofFlags, documents, call.release);
  const token = overlaid(DEFAULT_TOKEN, { token: flag('token'), ttl: flag('token-ttl') });
  const base = {
    ...defaultNode(call, 'InitConfiguration'),
    bootstrapTokens: [token],
    localAPIEndpoint: endpointOfFlags(call),
  };
  const flagged = { ...registrationOfFlags(call), certificateKey: flag('certificate-key') };
  const given = overlaid<InitConfiguration>(overlaid(base, documents.get('InitConfiguration')), flagged);
  const init = { ...given, bootstrapTokens: given.bootstrapTokens.map((each) => overlaid(DEFAULT_TOKEN, each)) };
  checkInit(init, cluster, call.release);
  return { init, cluster };
}

export function joinSettings(call: Call, documents: Documents): JoinConfiguration {
  const document = documents.get('JoinConfiguration');
  if (call.isGiven('config') && document === undefined) fail('no JoinConfiguration found in the supplied config');
  const path = call.flag('discovery-file');
  const token = call.flag('discovery-token') || (path === '' ? call.flag('token') : '');
  const bootstrapToken = {
    apiServerEndpoint: call.operands[0],
    token,
    caCertHashes: call.list('discovery-token-ca-cert-hash'),
    unsafeSkipCAVerification: call.isOn('discovery-token-unsafe-skip-ca-verification'),
  };
  const discovery = {
    ...(token !== '' && { bootstrapToken }),
    ...(path !== '' && { file: { kubeConfigPath: path } }),
    tlsBootstrapToken: call.flag('tls-bootstrap-token') || call.flag('token'),
  };
  const isControlPlane = call.isOn('control-plane') || document?.['controlPlane'] !== undefined;
  const controlPlane = isControlPlane
    ? { certificateKey: call.flag('certificate-key'), localAPIEndpoint: endpointOfFlags(call) }
    : undefined;
  const layers = [{ discovery, controlPlane }, document, registrationOfFlags(call)];
  const given = layers.reduce<JoinConfiguration>(overlaid, {
    ...defaultNode(call, 'JoinConfiguration'),
    discovery: {},
  });
  const join = overlaid(given, {
    discovery: { tlsBootstrapToken: given.discovery.tlsBootstrapToken ?? given.discovery.bootstrapToken?.token },
  });
  checkJoin(join);
  return join;
}

/** `prefix`: of its lines, such as `upgrade`. */
export function* storedConfiguration(
  call: Call,
  api: Api,
  prefix: string,
  failure: string,
): Task<ClusterConfiguration> {
  yield* call.say(
    `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
    `[${prefix}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`,
  );
  const { data } = must(yield* api.get(configMaps, NAMESPACE, 'kubeadm-config'), `${failure}failed to get config map`);
  const text =
    data?.['ClusterConfiguration'] ??
    fail(
      `${failure}unexpected error when reading kubeadm-config ConfigMap: ClusterConfiguration key value pair missing`,
    );
  const cluster = withDocument(
    DEFAULT_CONFIGURATION,
    yield* parseDocuments(call, text, { isStrict: false }),
    call.release,
  );
  checkSupported(cluster.kubernetesVersion, call.release, failure);
  return cluster;
}

function withDocument(base: ClusterConfiguration, documents: Documents, kubeadm: Release): ClusterConfiguration {
  const { etcd, ...cluster } = overlaid(base, documents.get('ClusterConfiguration'));
  const external = etcd.external && { ...etcd.external, endpoints: etcd.external.endpoints ?? [] };
  return {
    ...cluster,
    etcd: external === undefined ? etcd : { external },
    kubernetesVersion: versionOf(cluster.kubernetesVersion, kubeadm),
  };
}

/** `HOST:PORT` at which clients reach the cluster, if that is not a single API server. */
export function sharedEndpoint({ controlPlaneEndpoint }: ClusterConfiguration, port = API_PORT): string | undefined {
  return controlPlaneEndpoint === undefined || /:\d+$/.test(controlPlaneEndpoint)
    ? controlPlaneEndpoint
    : `${controlPlaneEndpoint}:${port}`;
}
