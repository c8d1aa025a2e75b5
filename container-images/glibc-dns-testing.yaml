# Debian with the tools of BIND. It replaces jessie-dnsutils in the Kubernetes tests.
image: registry.k8s.io/e2e-test-images/glibc-dns-testing
sizeMB: 65
command: [bash]
contents: debian
tools: [dig, host, nslookup]
args: command
