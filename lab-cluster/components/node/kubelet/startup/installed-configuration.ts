// The kubelet's configuration file as kubeadm writes it, and the settings that follow from it.
import { gatesYaml } from '../../../../api/shared/releases/gate-texts.ts';
import type { GateSwitches } from '../../../../api/shared/releases/release.ts';
import { remembered } from '../../../../base/text/remembered.ts';
import { defaultSettings, type KubeletConfiguration } from '../settings.ts';

export const CLIENT_CA_FILE = '/etc/kubernetes/pki/ca.crt';
const MANIFESTS = '/etc/kubernetes/manifests';
const CLUSTER_DNS = '10.96.0.10';
const DOMAIN = 'cluster.local';

export interface ClusterFacts {
  /** The path of the container runtime's socket. */
  readonly socket: string;
  readonly clusterDns?: string;
  readonly domain?: string;
  readonly featureGates?: GateSwitches;
}

/** Settings that are missing or `0s` have their defaults. */
export function kubeletConfiguration({
  socket,
  clusterDns = CLUSTER_DNS,
  domain = DOMAIN,
  featureGates = {},
}: ClusterFacts): string {
  return `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    cacheTTL: 0s
    enabled: true
  x509:
    clientCAFile: ${CLIENT_CA_FILE}
authorization:
  mode: Webhook
  webhook:
    cacheAuthorizedTTL: 0s
    cacheUnauthorizedTTL: 0s
cgroupDriver: systemd
clusterDNS:
- ${clusterDns}
clusterDomain: ${domain}
containerRuntimeEndpoint: ${endpointOf(socket)}
cpuManagerReconcilePeriod: 0s
crashLoopBackOff: {}
evictionPressureTransitionPeriod: 0s
${gatesYaml(featureGates)}fileCheckFrequency: 0s
healthzBindAddress: 127.0.0.1
healthzPort: 10248
httpCheckFrequency: 0s
imageMaximumGCAge: 0s
imageMinimumGCAge: 0s
kind: KubeletConfiguration
logging:
  flushFrequency: 0
  options:
    json:
      infoBufferSize: "0"
    text:
      infoBufferSize: "0"
  verbosity: 0
memorySwap: {}
nodeStatusReportFrequency: 0s
nodeStatusUpdateFrequency: 0s
rotateCertificates: true
runtimeRequestTimeout: 0s
shutdownGracePeriod: 0s
shutdownGracePeriodCriticalPods: 0s
staticPodPath: ${MANIFESTS}
streamingConnectionIdleTimeout: 0s
syncFrequency: 0s
volumeStatsAggPeriod: 0s
`;
}

/** What a kubelet reads from that file. A kubelet whose file is untouched takes these, and parses nothing. */
export const installedSettings = remembered((socket): KubeletConfiguration => {
  return {
    ...defaultSettings,
    authentication: { anonymous: { enabled: false }, x509: { clientCAFile: CLIENT_CA_FILE } },
    clusterDNS: [CLUSTER_DNS],
    clusterDomain: DOMAIN,
    containerRuntimeEndpoint: endpointOf(socket),
    staticPodPath: MANIFESTS,
  };
});

function endpointOf(socket: string): string {
  return `unix://${socket.replace(/^\/run/, '/var/run')}`;
}
