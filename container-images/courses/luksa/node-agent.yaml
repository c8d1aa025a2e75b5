# The program of a DaemonSet, which tells the name and the uptime of its node.
image: luksa/node-agent
describedTags: ["0.1"]
sizeMB: 7
ports: [80]
portFrom: [LISTEN_ADDRESS]
startTime: 30ms
memory: 4Mi
contents: busybox
entrypoint: [/node-agent]
executables: [agent-server]
files:
  /node-agent: |
    #!/bin/sh
    case $1 in --listen-address) export LISTEN_ADDRESS=$2 ;; --listen-address=*) export LISTEN_ADDRESS=${1#*=} ;; esac
    echo "The node agent listens on ${LISTEN_ADDRESS:-:80}"
    exec agent-server
routes:
  - { path: /, type: text/plain, script: 'echo "${NODE_NAME:-$HOSTNAME} has been up for $(cut -d . -f 1 /proc/uptime) seconds"' }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
