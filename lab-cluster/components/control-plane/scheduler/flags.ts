// The flags of kube-scheduler. The tables of later minors add and remove some.
import { defineSettings } from '../../client/settings/table.ts';
import { COMMON_FLAGS } from '../common-flags.ts';

export const schedulerFlags = defineSettings({
  program: 'kube-scheduler',
  shorthands: { v: 'v' },
  takesEffect: `
    bind-address:ip config feature-gates:strings kubeconfig master secure-port:int`,
  notSimulated: `${COMMON_FLAGS}
    authentication-kubeconfig=/etc/kubernetes/scheduler.conf authentication-skip-lookup:bool=false
    authentication-token-webhook-cache-ttl:duration=10s authentication-tolerate-lookup-failure:bool=true
    authorization-always-allow-paths:strings=/healthz,/readyz,/livez authorization-kubeconfig=/etc/kubernetes/scheduler.conf
    authorization-webhook-cache-authorized-ttl:duration=10s authorization-webhook-cache-unauthorized-ttl:duration=10s cert-dir
    client-ca-file contention-profiling:bool=true kube-api-burst:int32=100 kube-api-content-type=application/vnd.kubernetes.protobuf
    kube-api-qps:float=50 leader-elect:bool=true leader-elect-lease-duration:duration=15s leader-elect-renew-deadline:duration=10s
    leader-elect-resource-lock=leases leader-elect-resource-name=kube-scheduler leader-elect-resource-namespace=kube-system
    leader-elect-retry-period:duration=2s pod-max-in-unschedulable-pods-duration:duration=5m0s requestheader-allowed-names:strings
    requestheader-client-ca-file requestheader-extra-headers-prefix:strings=x-remote-extra-
    requestheader-group-headers:strings=x-remote-group requestheader-username-headers:strings=x-remote-user tls-cert-file
    tls-private-key-file write-config-to`,
});
