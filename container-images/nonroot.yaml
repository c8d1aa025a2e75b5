# Debian with a user other than root, to try `runAsNonRoot`. Without a command it starts a shell, which ends at once.
image: registry.k8s.io/e2e-test-images/nonroot
sizeMB: 22
command: [sh]
contents: debian
user: "1234:0"
args: command
