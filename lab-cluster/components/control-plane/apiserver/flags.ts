// The flags of kube-apiserver. The tables of later minors add and remove some.
import { defineSettings } from '../../client/settings/table.ts';
import { COMMON_FLAGS } from '../common-flags.ts';
import { pluginsRemark } from './admission.ts';

export const apiServerFlags = defineSettings({
  program: 'kube-apiserver',
  shorthands: { v: 'v' },
  takesEffect: `
    admission-control-config-file anonymous-auth:bool audit-log-maxbackup:int audit-log-maxsize:int audit-log-path audit-policy-file
    authorization-mode:strings bind-address:ip client-ca-file disable-admission-plugins:strings enable-admission-plugins:strings
    enable-bootstrap-token-auth:bool encryption-provider-config encryption-provider-config-automatic-reload:bool etcd-cafile
    etcd-certfile etcd-keyfile etcd-servers:strings secure-port:int service-cluster-ip-range service-node-port-range tls-cert-file
    feature-gates:strings tls-private-key-file token-auth-file`,
  notSimulated: `${COMMON_FLAGS}
    admission-control:strings advertise-address:ip aggregator-reject-forwarding-redirect:bool=true allow-privileged:bool=true
    api-audiences:strings audit-log-batch-buffer-size:int=10000 audit-log-batch-max-size:int=1 audit-log-batch-max-wait:duration
    audit-log-batch-throttle-burst:int audit-log-batch-throttle-enable:bool=false audit-log-batch-throttle-qps:float
    audit-log-compress:bool=false audit-log-format=json audit-log-maxage:int audit-log-mode=blocking
    audit-log-truncate-enabled:bool=false audit-log-truncate-max-batch-size:int=10485760 audit-log-truncate-max-event-size:int=102400
    audit-log-version=audit.k8s.io/v1 audit-webhook-batch-buffer-size:int=10000 audit-webhook-batch-max-size:int=400
    audit-webhook-batch-max-wait:duration=30s audit-webhook-batch-throttle-burst:int=15 audit-webhook-batch-throttle-enable:bool=true
    audit-webhook-batch-throttle-qps:float=10 audit-webhook-config-file audit-webhook-initial-backoff:duration=10s
    audit-webhook-mode=batch audit-webhook-truncate-enabled:bool=false audit-webhook-truncate-max-batch-size:int=10485760
    audit-webhook-truncate-max-event-size:int=102400 audit-webhook-version=audit.k8s.io/v1 authentication-config
    authentication-token-webhook-cache-ttl:duration=2m0s authentication-token-webhook-config-file
    authentication-token-webhook-version=v1beta1 authorization-config authorization-policy-file
    authorization-webhook-cache-authorized-ttl:duration=5m0s authorization-webhook-cache-unauthorized-ttl:duration=30s
    authorization-webhook-config-file authorization-webhook-version=v1beta1 cert-dir=/var/run/kubernetes contention-profiling:bool=false
    coordinated-leadership-lease-duration:duration=15s coordinated-leadership-renew-deadline:duration=10s
    coordinated-leadership-retry-period:duration=2s cors-allowed-origins:strings debug-socket-path
    default-not-ready-toleration-seconds:int=300 default-unreachable-toleration-seconds:int=300 delete-collection-workers:int=1
    egress-selector-config-file emulation-forward-compatible:bool=false enable-aggregator-routing:bool=false
    enable-garbage-collector:bool=true enable-logs-handler:bool=false enable-priority-and-fairness:bool=true
    endpoint-reconciler-type=lease etcd-compaction-interval:duration=5m0s etcd-count-metric-poll-period:duration=1m0s
    etcd-db-metric-poll-interval:duration=30s etcd-healthcheck-timeout:duration=2s etcd-prefix=/registry
    etcd-readycheck-timeout:duration=2s etcd-servers-overrides:strings event-ttl:duration=1h0m0s external-hostname goaway-chance:float
    kubelet-certificate-authority kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt
    kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key
    kubelet-preferred-address-types:strings=InternalIP,ExternalIP,Hostname kubelet-timeout:duration=5s kubernetes-service-node-port:int
    lease-reuse-duration-seconds:int=60 livez-grace-period:duration max-connection-bytes-per-sec:int
    max-mutating-requests-inflight:int=200 max-requests-inflight:int=400 min-request-timeout:int=1800 oidc-ca-file oidc-client-id
    oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-required-claim:map oidc-signing-algs:strings=RS256 oidc-username-claim=sub
    oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file
    proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt proxy-client-key-file=/etc/kubernetes/pki/front-proxy-client.key
    request-timeout:duration=1m0s requestheader-allowed-names:strings=front-proxy-client
    requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt requestheader-extra-headers-prefix:strings=X-Remote-Extra-
    requestheader-group-headers:strings=X-Remote-Group requestheader-username-headers:strings=X-Remote-User runtime-config:map
    runtime-config-emulation-forward-compatible:bool=false service-account-extend-token-expiration:bool=true
    service-account-issuer:stringArray=https://kubernetes.default.svc.cluster.local service-account-jwks-uri
    service-account-key-file:stringArray=/etc/kubernetes/pki/sa.pub service-account-lookup:bool=true
    service-account-max-token-expiration:duration service-account-signing-endpoint
    service-account-signing-key-file=/etc/kubernetes/pki/sa.key shutdown-delay-duration:duration shutdown-send-retry-after:bool=false
    shutdown-watch-termination-grace-period:duration storage-backend storage-initialization-timeout:duration=1m0s
    storage-media-type=application/vnd.kubernetes.protobuf strict-transport-security-directives:strings tracing-config-file
    watch-cache:bool=true watch-cache-sizes:strings`,
  remarks: () => ({ 'enable-admission-plugins': pluginsRemark() }),
});
