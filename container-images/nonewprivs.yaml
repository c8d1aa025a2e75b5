# Shows the effect of allowPrivilegeEscalation: a setuid program of root prints the user as which it runs.
# Simplified: the simulated kernel ignores setuid bits, so a script applies Linux's rule to the flag of its process.
image: registry.k8s.io/e2e-test-images/nonewprivs
sizeMB: 4
command: [nnp]
contents: busybox
args: command
files:
  /usr/local/bin/nnp: |
    #!/bin/sh
    if grep -q '^NoNewPrivs:.1' /proc/self/status; then user=$(id -u); else user=$(stat -c %u "$0"); fi
    echo "Effective uid: $user"
