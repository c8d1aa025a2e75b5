# The tool of the Kubernetes tests. Without arguments it waits; `netexec` serves port 8080.
image: registry.k8s.io/e2e-test-images/agnhost
aliases:
  [k8s.gcr.io/e2e-test-images/agnhost, gcr.io/kubernetes-e2e-test-images/agnhost, us.gcr.io/k8s-artifacts-prod/e2e-test-images/agnhost]
tags:
  newest: ["2.60"]
sizeMB: 50
server: [agnhost]
startTime: 40ms
memory: 6Mi
executables: [/agnhost, agnhost]
contents: busybox
tools: [bash, curl, dig, host, ss]
page: |
  NOW: {iso}
