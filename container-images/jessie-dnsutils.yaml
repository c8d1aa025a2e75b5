# Debian with the tools of BIND, for questions to the cluster's DNS.
image: registry.k8s.io/e2e-test-images/jessie-dnsutils
sizeMB: 110
command: [bash]
contents: debian
tools: [dig, host, nslookup, ping, ip]
args: command
