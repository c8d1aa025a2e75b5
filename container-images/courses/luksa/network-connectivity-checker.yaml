# An init container that fails unless a host answers a ping.
image: luksa/network-connectivity-checker
describedTags: ["0.1"]
sizeMB: 1
contents: busybox
entrypoint: [/docker_entrypoint.sh]
command: [1.1.1.1]
files:
  /docker_entrypoint.sh: |
    #!/bin/sh
    if ping -c 1 "$1" > /dev/null 2>&1; then echo "$1 answers"; else echo "$1 doesn't answer"; exit 1; fi
