# Answers every request with the status and the text of its options.
image: luksa/static-http-server
describedTags: ["0.1"]
sizeMB: 7
ports: [8080]
portFrom: [LISTEN_ADDRESS]
startTime: 30ms
memory: 4Mi
contents: busybox
entrypoint: [/server]
executables: [static-server]
files:
  /server: |
    #!/bin/sh
    while [ $# -gt 0 ]; do
      case $1 in *=*) name=${1%%=*} value=${1#*=} ;; *) name=$1 value=$2; shift ;; esac
      case $name in
        --listen-address) export LISTEN_ADDRESS="$value" ;;
        --response-code) export RESPONSE_CODE="$value" ;;
        --response-text) export RESPONSE_TEXT="$value" ;;
      esac
      shift
    done
    exec static-server
routes:
  - { path: /*, type: text/plain, script: 'set_status "${RESPONSE_CODE:-200}"; echo "${RESPONSE_TEXT:-OK}"' }
