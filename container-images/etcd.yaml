# The key-value store of Kubernetes, as a server of its own.
image: quay.io/coreos/etcd
aliases: [registry.k8s.io/etcd, k8s.gcr.io/etcd, gcr.io/etcd-development/etcd]
sizeMB: 23
server: [etcd]
# In the static pod of the control plane it is the member that the API server uses.
component: etcd
ports: [2379, 2380, 2381]
configuredBy: [ETCD_LISTEN_CLIENT_URLS, ETCD_DATA_DIR]
healthPorts: []
startTime: 400ms
memory: 20Mi
stop: { after: 100ms }
executables: [etcd]
tools: [etcdctl, etcdutl, sh]
contents: none
logs:
  - { after: 20ms, line: '{"level":"info","ts":"{iso}","msg":"Running: ","args":["etcd"]}' }
  - { after: 390ms, line: '{"level":"info","ts":"{iso}","msg":"ready to serve client requests"}' }
