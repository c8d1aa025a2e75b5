# The tool of the Kubernetes tests. Without arguments it waits; `netexec` serves port 8080.
image: registry.k8s.io/e2e-test-images/agnhost
aliases:
  [k8s.gcr.io/e2e-test-images/agnhost, gcr.io/kubernetes-e2e-test-images/agnhost, us.gcr.io/k8s-artifacts-prod/e2e-test-images/agnhost]
tags:
  newest: ["2.63.0"]
sizeMB: 50
server: [agnhost]
entrypoint: [/agnhost]
command: [pause]
memory: 6Mi
contents: busybox
tools: [/agnhost, /agnhost-2, agnhost, bash, /bin/bash, curl, dig, getent, host, nc, ss]
files:
  /localhost.crt: |
    kubelab simulates this image and leaves out its certificate.
  /localhost.key: |
    kubelab simulates this image and leaves out its key.
