# Small Unix tools. Without a command it starts a shell, which ends at once.
image: busybox
aliases:
  - registry.k8s.io/busybox
  - registry.k8s.io/e2e-test-images/busybox
  - k8s.gcr.io/busybox
  - gcr.io/google-containers/busybox
  - gcr.io/google_containers/busybox
  - quay.io/prometheus/busybox
  - rancher/mirrored-library-busybox
tags:
  newest: ["1.38.0"]
  words: [uclibc, glibc, musl, buildroot]
sizeMB: 2.2
command: [sh]
contents: busybox
tools: [/bin/sysctl, /bin/ip, /bin/ifconfig, /bin/route]
args: command
