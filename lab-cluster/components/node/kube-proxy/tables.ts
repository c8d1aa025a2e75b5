// All flags of kube-proxy, and all fields of its KubeProxyConfiguration.
import { defineSettings } from '../../client/settings/table.ts';
import type { ConfigurationFormat } from '../component-configuration.ts';

export const kubeProxyFlags = defineSettings({
  program: 'kube-proxy',
  shorthands: { v: 'v' },
  takesEffect: 'cluster-cidr config feature-gates:map hostname-override ipvs-scheduler kubeconfig proxy-mode',
  notSimulated: `bind-address bind-address-hard-fail:bool boot-id-file cleanup:bool config-sync-period:duration conntrack-max-per-core:int32
    conntrack-min:int32 conntrack-tcp-be-liberal:bool conntrack-tcp-timeout-close-wait:duration conntrack-tcp-timeout-established:duration
    conntrack-udp-timeout:duration conntrack-udp-timeout-stream:duration detect-local-mode healthz-bind-address
    init-only:bool iptables-localhost-nodeports:bool iptables-masquerade-bit:int32 iptables-min-sync-period:duration
    iptables-sync-period:duration ipvs-exclude-cidrs:strings ipvs-min-sync-period:duration ipvs-strict-arp:bool ipvs-sync-period:duration
    ipvs-tcp-timeout:duration ipvs-tcpfin-timeout:duration ipvs-udp-timeout:duration kube-api-burst:int32 kube-api-content-type
    kube-api-qps:float log-flush-frequency:duration log-json-info-buffer-size log-json-split-stream:bool log-text-info-buffer-size
    log-text-split-stream:bool logging-format machine-id-file masquerade-all:bool master metrics-bind-address nodeport-addresses:strings
    oom-score-adj:int32 pod-bridge-interface pod-interface-name-prefix profiling:bool show-hidden-metrics-for-version v:uint vmodule
    write-config-to`,
  remarks: () => ({
    config: 'With it, kube-proxy ignores the flags that have a field in the file, except --hostname-override.',
  }),
});

export const kubeProxyFields = defineSettings({
  program: 'kube-proxy',
  kind: 'KubeProxyConfiguration',
  takesEffect: 'clientConnection.kubeconfig clusterCIDR featureGates:map hostnameOverride ipvs.scheduler mode',
  notSimulated: `bindAddress:string=0.0.0.0 bindAddressHardFail:bool=false clientConnection.acceptContentTypes clientConnection.burst:int32=0
    clientConnection.contentType clientConnection.qps:float=0 configSyncPeriod:duration=0s conntrack.maxPerCore:int32 conntrack.min:int32
    conntrack.tcpBeLiberal:bool=false conntrack.tcpCloseWaitTimeout:duration conntrack.tcpEstablishedTimeout:duration
    conntrack.udpStreamTimeout:duration=0s conntrack.udpTimeout:duration=0s detectLocal.bridgeInterface detectLocal.interfaceNamePrefix
    detectLocalMode enableProfiling:bool=false healthzBindAddress iptables.localhostNodePorts:bool
    iptables.masqueradeAll:bool=false iptables.masqueradeBit:int32 iptables.minSyncPeriod:duration=1s iptables.syncPeriod:duration=30s
    ipvs.excludeCIDRs:strings ipvs.minSyncPeriod:duration=0s ipvs.strictARP:bool=false ipvs.syncPeriod:duration=0s
    ipvs.tcpFinTimeout:duration=0s ipvs.tcpTimeout:duration=0s ipvs.udpTimeout:duration=0s logging.flushFrequency:any=0 logging.format
    logging.options.json.infoBufferSize:any=0 logging.options.json.splitStream:bool logging.options.text.infoBufferSize:any=0
    logging.options.text.splitStream:bool logging.verbosity:int32=0 logging.vmodule:any metricsBindAddress
    nftables.masqueradeAll:bool=false nftables.masqueradeBit:int32 nftables.minSyncPeriod:duration=0s nftables.syncPeriod:duration=0s
    nodePortAddresses:strings oomScoreAdj:int32 portRange showHiddenMetricsForVersion windowsRunAsService:bool=false
    winkernel.enableDSR:bool=false winkernel.forwardHealthCheckVip:bool=false winkernel.networkName winkernel.rootHnsEndpointName
    winkernel.sourceVip`,
});

export const kubeProxyFormat: ConfigurationFormat = {
  table: kubeProxyFields,
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  scheme: 'pkg/proxy/apis/config/scheme/scheme.go:29',
  goTypes: {
    clientConnection: 'v1alpha1.ClientConnectionConfiguration',
    conntrack: 'v1alpha1.KubeProxyConntrackConfiguration',
    featureGates: 'map[string]bool',
    iptables: 'v1alpha1.KubeProxyIPTablesConfiguration',
    ipvs: 'v1alpha1.KubeProxyIPVSConfiguration',
    mode: 'v1alpha1.ProxyMode',
    nftables: 'v1alpha1.KubeProxyNFTablesConfiguration',
  },
};
