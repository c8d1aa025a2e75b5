# Answers a POST with the SHA-256 of its body.
image: dockercoins/hasher
describedTags: [v0.1]
sizeMB: 110
ports: [80]
portFrom: [HASHER_PORT]
memory: 25Mi
contents: busybox
executables: [hasher]
tools: [curl]
files:
  /hasher.rb: "# kubelab simulates this program.\n"
  /usr/local/bin/ruby: |
    #!/bin/sh
    while [ $# -gt 0 ]; do
      [ "$1" = -p ] && export HASHER_PORT=$2
      shift
    done
    exec hasher
requestLog: "{client} {method} {path}"
routes:
  - { path: /, method: POST, type: text/plain, script: 'sleep 0.2; printf %s "$REQUEST_BODY" | sha256sum | head -c 64' }
  - { path: /, type: text/plain, text: "hasher in pod {pod}\n" }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
