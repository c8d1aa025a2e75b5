# A registry for container images.
# Simplified: it stores nothing, so its catalogue stays empty.
image: registry
tags:
  newest: ["3.1.1"]
sizeMB: 18
ports: [5000]
portFrom: [REGISTRY_HTTP_ADDR]
configuredBy: [/etc/docker/registry, /etc/distribution, REGISTRY_HTTP_ADDR]
startTime: 100ms
memory: 8Mi
executables: [registry]
contents: busybox
assumedPages: true
page: ""
routes:
  - { path: /v2/, method: GET, type: application/json, text: "{}" }
  - { path: /v2/_catalog, method: GET, type: application/json, text: "{\"repositories\":[]}\n" }
logs:
  - { after: 90ms, line: 'time="{iso}" level=info msg="using inmemory blob descriptor cache"' }
