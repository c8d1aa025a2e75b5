// The flags of kube-controller-manager. The tables of later minors add and remove some.
import { defineSettings } from '../../client/settings/table.ts';
import { COMMON_FLAGS } from '../common-flags.ts';
import { controllersRemark } from './controller-names.ts';

export const controllerManagerFlags = defineSettings({
  program: 'kube-controller-manager',
  shorthands: { v: 'v' },
  takesEffect: `
    allocate-node-cidrs:bool bind-address:ip cluster-cidr controllers:strings kubeconfig master node-cidr-mask-size:int32
    feature-gates:strings node-cidr-mask-size-ipv4:int32 root-ca-file secure-port:int use-service-account-credentials:bool`,
  notSimulated: `${COMMON_FLAGS}
    attach-detach-reconcile-sync-period:duration=1m0s authentication-kubeconfig=/etc/kubernetes/controller-manager.conf
    authentication-skip-lookup:bool=false authentication-token-webhook-cache-ttl:duration=10s
    authentication-tolerate-lookup-failure:bool=false authorization-always-allow-paths:strings=/healthz,/readyz,/livez
    authorization-kubeconfig=/etc/kubernetes/controller-manager.conf authorization-webhook-cache-authorized-ttl:duration=10s
    authorization-webhook-cache-unauthorized-ttl:duration=10s cert-dir cidr-allocator-type=RangeAllocator
    client-ca-file=/etc/kubernetes/pki/ca.crt cloud-config cloud-provider cluster-name=kubernetes
    cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt cluster-signing-duration:duration=8760h0m0s
    cluster-signing-key-file=/etc/kubernetes/pki/ca.key cluster-signing-kube-apiserver-client-cert-file
    cluster-signing-kube-apiserver-client-key-file cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file
    cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file cluster-signing-legacy-unknown-cert-file
    cluster-signing-legacy-unknown-key-file concurrent-cron-job-syncs:int32=5 concurrent-daemonset-syncs:int32=2
    concurrent-deployment-syncs:int32=5 concurrent-endpoint-syncs:int32=5 concurrent-ephemeralvolume-syncs:int32=5
    concurrent-gc-syncs:int32=20 concurrent-horizontal-pod-autoscaler-syncs:int32=5 concurrent-job-syncs:int32=5
    concurrent-namespace-syncs:int32=10 concurrent-rc-syncs:int32=5 concurrent-replicaset-syncs:int32=5
    concurrent-resource-quota-syncs:int32=5 concurrent-service-endpoint-syncs:int32=5 concurrent-service-syncs:int32=1
    concurrent-serviceaccount-token-syncs:int32=5 concurrent-statefulset-syncs:int32=5 concurrent-ttl-after-finished-syncs:int32=5
    concurrent-validating-admission-policy-status-syncs:int32=5 configure-cloud-routes:bool=true contention-profiling:bool=false
    controller-start-interval:duration disable-attach-detach-reconcile-sync:bool=false disable-force-detach-on-timeout:bool=false
    enable-dynamic-provisioning:bool=true enable-garbage-collector:bool=true enable-hostpath-provisioner:bool=false
    enable-leader-migration:bool=false endpoint-updates-batch-period:duration endpointslice-updates-batch-period:duration
    external-cloud-volume-plugin flex-volume-plugin-dir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec/
    horizontal-pod-autoscaler-cpu-initialization-period:duration=5m0s horizontal-pod-autoscaler-downscale-stabilization:duration=5m0s
    horizontal-pod-autoscaler-initial-readiness-delay:duration=30s horizontal-pod-autoscaler-sync-period:duration=15s
    horizontal-pod-autoscaler-tolerance:float=0.1 kube-api-burst:int32=30 kube-api-content-type=application/vnd.kubernetes.protobuf
    kube-api-qps:float=20 large-cluster-size-threshold:int32=50 leader-elect:bool=true leader-elect-lease-duration:duration=15s
    leader-elect-renew-deadline:duration=10s leader-elect-resource-lock=leases leader-elect-resource-name=kube-controller-manager
    leader-elect-resource-namespace=kube-system leader-elect-retry-period:duration=2s leader-migration-config
    legacy-service-account-token-clean-up-period:duration=8760h0m0s max-endpoints-per-slice:int32=100 min-resync-period:duration=12h0m0s
    mirroring-concurrent-service-endpoint-syncs:int32=5 mirroring-endpointslice-updates-batch-period:duration
    mirroring-max-endpoints-per-subset:int32=1000 namespace-sync-period:duration=5m0s node-cidr-mask-size-ipv6:int32
    node-eviction-rate:float=0.1 node-monitor-grace-period:duration=50s node-monitor-period:duration=5s
    node-startup-grace-period:duration=1m0s pv-recycler-increment-timeout-nfs:int32=30 pv-recycler-minimum-timeout-hostpath:int32=60
    pv-recycler-minimum-timeout-nfs:int32=300 pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs
    pv-recycler-timeout-increment-hostpath:int32=30 pvclaimbinder-sync-period:duration=15s requestheader-allowed-names:strings
    requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt requestheader-extra-headers-prefix:strings=x-remote-extra-
    requestheader-group-headers:strings=x-remote-group requestheader-username-headers:strings=x-remote-user
    resource-quota-sync-period:duration=5m0s route-reconciliation-period:duration=10s
    secondary-node-eviction-rate:float=0.01 service-account-private-key-file=/etc/kubernetes/pki/sa.key service-cluster-ip-range
    terminated-pod-gc-threshold:int32=12500 tls-cert-file tls-private-key-file unhealthy-zone-threshold:float=0.55`,
  remarks: () => ({ controllers: controllersRemark() }),
});
