# A page of PHP that computes for a while before it answers, for autoscalers.
image: registry.k8s.io/hpa-example
describedTags: [latest]
aliases: [k8s.gcr.io/hpa-example, gcr.io/google_containers/hpa-example, gcr.io/google-containers/hpa-example]
sizeMB: 190
ports: [80]
startTime: 150ms
memory: 8Mi
requestTime: 40ms
page: OK!
executables: [apache2-foreground]
contents: debian
logs:
  - { after: 90ms, line: "[{apache}] [core:notice] [pid 1] AH00094: Command line: 'apache2 -D FOREGROUND'" }
