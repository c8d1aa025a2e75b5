# A small web application with probes and metrics.
image: ghcr.io/stefanprodan/podinfo
aliases: [stefanprodan/podinfo, quay.io/stefanprodan/podinfo]
sizeMB: 30
server: [podinfo]
ports: [9797, 9898, 9999]
configuredBy: [PODINFO_PORT]
startTime: 200ms
memory: 10Mi
executables: [podinfo, ./podinfo]
page: |
  { "hostname": "{pod}", "version": "6.9.2", "message": "greetings from podinfo v6.9.2" }
logs:
  - { after: 150ms, line: '{"level":"info","ts":"{iso}","msg":"Starting podinfo","port":"9898"}' }
user: "100:101"
