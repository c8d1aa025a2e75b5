# The application of the second edition. Each version adds what a chapter needs, and 0.8 fails after half a minute.
image: luksa/kiada
sizeMB: 55
ports: [8080]
portFrom: [KIADA_PORT]
startTime: 300ms
memory: 15Mi
contents: busybox
entrypoint: [node, app.js]
executables: [kiada]
tools: [curl, bash, /bin/bash]
env: { APP_VERSION: "{version}" }
stop: { logs: ["Got SIGTERM, shutting down"] }
requestLog: "Request for {path} from {client}"
files:
  /app.js: "// kubelab simulates this program.\n"
  /usr/local/bin/node: |
    #!/bin/sh
    case " $* " in *app.js\ *) ;; *) not-simulated 'node: kubelab runs only app.js in this image' >&2; exit 1 ;; esac
    while [ $# -gt 0 ]; do
      [ "$1" = --listen-port ] && export KIADA_PORT=$2
      shift
    done
    echo "Kiada $APP_VERSION is starting on $HOSTNAME, port ${KIADA_PORT:-8080}"
    [ -z "$INITIAL_STATUS_MESSAGE" ] || echo "Status message: $INITIAL_STATUS_MESSAGE"
    export STARTED_AT=$(date +%s)
    exec 3<&0
    while read -r line; do echo "$line" > /tmp/status; echo "Status message: $line"; done <&3 &
    exec kiada
  /opt/kubelab/answer: |
    #!/bin/sh
    ask() { curl -fsSm 5 "$1" 2>&1; }
    case $APP_VERSION in
      0.[123]) echo "Kiada $APP_VERSION on $HOSTNAME has answered the client $REQUEST_CLIENT." ;;
      *)
        [ "$APP_VERSION" = 0.4 ] || echo "Quote: $(ask "${QUOTE_URL:-localhost/quote}")"
        [ "$APP_VERSION" = 0.4 ] || echo "Quiz: $(ask "${QUIZ_URL:-localhost}/questions/random")"
        [ "$APP_VERSION" != 0.9 ] || echo "Node agent: $(ask "$NODE_AGENT_URL")"
        # The book's commands filter the answer for the first words of this line.
        echo "Request processed by Kiada $APP_VERSION: pod ${POD_NAME:-unknown}, node ${NODE_NAME:-unknown}"
        echo "Hostname: $HOSTNAME; Pod IP: ${POD_IP:-unknown}; Node IP: ${NODE_IP:-unknown}; Client IP: $REQUEST_CLIENT" ;;
    esac
    cat /tmp/status 2> /dev/null || [ -z "$INITIAL_STATUS_MESSAGE" ] || echo "$INITIAL_STATUS_MESSAGE"
routes:
  - { path: [/, /text, /html], type: text/plain, script: /opt/kubelab/answer }
  - path: /healthz/ready
    type: text/plain
    script: case $APP_VERSION in 0.[1-4]) set_status 404 ;; *) echo Ready ;; esac
  - { path: [/proxy/quote, /quote], type: text/plain, script: 'curl -fsSm 5 "$QUOTE_URL"' }
  - { path: [/proxy/quiz/*, /quiz/*], type: application/json, script: 'curl -fsSm 5 "$QUIZ_URL${REQUEST_PATH#*/quiz}"' }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
variants:
  - { tags: ["0.1", 0.1-slim, "0.2"], stop: ignored }
  - { tags: ["0.3", "0.5", "0.5.1", "0.6", "0.7", "0.9"] }
  - { tags: ["0.4"], env: { INITIAL_STATUS_MESSAGE: The image's own status message } }
  - tags: ["0.8"]
    routes:
      - path: /*
        type: text/plain
        script: |
          if [ $(($(date +%s) - STARTED_AT)) -gt "${FAIL_AFTER_SECONDS:-30}" ]; then
            write_log 'Failing on purpose'
            echo "This version fails on purpose after ${FAIL_AFTER_SECONDS:-30} seconds."
            exit 1
          fi
          if [ "$REQUEST_PATH" = /healthz/ready ]; then echo Ready; else /opt/kubelab/answer; fi
