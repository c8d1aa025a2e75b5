# etcd of Bitnami: it has a shell and scripts, and listens on all addresses.
image: bitnami/etcd
aliases: [bitnamilegacy/etcd]
sizeMB: 65
server: [etcd]
ports: [2379, 2380]
configuredBy: [ETCD_LISTEN_CLIENT_URLS, ETCD_DATA_DIR]
startTime: 400ms
memory: 20Mi
executables: [etcd, /opt/bitnami/scripts/etcd/run.sh]
tools: [etcdctl]
user: "1001:0"
env: { ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:2379", ETCD_DATA_DIR: /bitnami/etcd/data }
files:
  /bitnami/etcd/: ""
logs:
  - { after: 390ms, line: '{"level":"info","ts":"{iso}","msg":"ready to serve client requests"}' }
