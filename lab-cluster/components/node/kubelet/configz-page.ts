// The kubelet's page /configz: all its settings, with their defaults. Models SetDefaults_KubeletConfiguration.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Fields } from '../component-configuration.ts';
import type { KubeletConfiguration } from './settings.ts';

/**
 * Simplified: these settings have no effect. Their defaults are the same in each release, and the newest settings have
 * none.
 */
const OTHER_DEFAULTS: Fields = {
  authentication: { webhook: { enabled: true, cacheTTL: '2m0s' } },
  authorization: { webhook: { cacheAuthorizedTTL: '5m0s', cacheUnauthorizedTTL: '30s' } },
  cgroupDriver: 'cgroupfs',
  cgroupsPerQOS: true,
  configMapAndSecretChangeDetectionStrategy: 'Watch',
  containerLogMaxFiles: 5,
  containerLogMaxSize: '10Mi',
  contentType: 'application/vnd.kubernetes.protobuf',
  cpuCFSQuota: true,
  cpuCFSQuotaPeriod: '100ms',
  cpuManagerPolicy: 'none',
  cpuManagerReconcilePeriod: '10s',
  enableControllerAttachDetach: true,
  enableDebugFlagsHandler: true,
  enableDebuggingHandlers: true,
  enableProfilingHandler: true,
  enableSystemLogHandler: true,
  enableSystemLogQuery: false,
  enforceNodeAllocatable: ['pods'],
  eventBurst: 100,
  eventRecordQPS: 50,
  hairpinMode: 'promiscuous-bridge',
  healthzBindAddress: '127.0.0.1',
  imageMaximumGCAge: '0s',
  iptablesDropBit: 15,
  iptablesMasqueradeBit: 14,
  kubeAPIBurst: 100,
  kubeAPIQPS: 50,
  localStorageCapacityIsolation: true,
  logging: { format: 'text', flushFrequency: '5s', verbosity: 0 },
  makeIPTablesUtilChains: true,
  maxOpenFiles: 1_000_000,
  memoryManagerPolicy: 'None',
  memorySwap: {},
  memoryThrottlingFactor: 0.9,
  nodeStatusMaxImages: 50,
  oomScoreAdj: -999,
  podLogsDir: '/var/log/pods',
  podPidsLimit: -1,
  registryBurst: 10,
  registryPullQPS: 5,
  runtimeRequestTimeout: '2m0s',
  seccompDefault: false,
  serializeImagePulls: true,
  shutdownGracePeriod: '0s',
  shutdownGracePeriodCriticalPods: '0s',
  streamingConnectionIdleTimeout: '4h0m0s',
  tlsCertFile: '/var/lib/kubelet/pki/kubelet.crt',
  tlsPrivateKeyFile: '/var/lib/kubelet/pki/kubelet.key',
  topologyManagerPolicy: 'none',
  topologyManagerScope: 'container',
  volumePluginDir: '/usr/libexec/kubernetes/kubelet-plugins/volume/exec/',
  volumeStatsAggPeriod: '1m0s',
};
/** Where the installed file differs from them. */
const INSTALLED: Fields = { cgroupDriver: 'systemd', rotateCertificates: true };

export function configzPage(settings: KubeletConfiguration, { switches }: Release, given: Fields = INSTALLED): string {
  const { apiVersion: _, kind: __, ...fields } = given;
  const gates = Object.keys(switches).length > 0 && { featureGates: switches };
  return JSON.stringify({ kubeletconfig: { ...filled({ ...settings }, filled(fields, OTHER_DEFAULTS)), ...gates } });
}

/** A duration of zero counts as missing. */
function filled(fields: Fields, defaults: Fields): Fields {
  const entries = Object.entries(defaults).map(([name, usual]) => {
    const own = fields[name];
    if (isPlainObject(own) && isPlainObject(usual)) return [name, filled(own, usual)] as const;
    const isMissing = own === undefined || own === '0s' || (own === 0 && typeof usual === 'string');
    return [name, isMissing ? usual : own] as const;
  });
  return { ...fields, ...Object.fromEntries(entries) };
}
