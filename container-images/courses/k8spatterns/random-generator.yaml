# Serves random numbers, with switches for its probes and for load. `java RandomRunner` writes numbers to a file instead.
image: k8spatterns/random-generator
describedTags: ["1.0", "2.0"]
sizeMB: 130
ports: [8080]
portFrom: [SERVER_PORT]
startTime: 2s
memory: 110Mi
contents: debian
entrypoint: [java, -jar, /opt/random-generator.jar]
executables: [random-generator]
tools: [curl, wget]
scriptTools: [jq]
workingDir: /opt
env: { APP_VERSION: "{version}" }
stop: { code: 143 }
logs:
  - { after: 1990ms, line: "{iso} INFO The random generator is ready" }
files:
  /opt/random-generator.jar: ""
  /opt/RandomRunner.class: ""
  /usr/local/bin/random-generator-runner: |
    #!/bin/sh
    [ "$1" = --seed ] && shift 2
    file=${1:--} count=${2:-10000} id=$(cat /proc/sys/kernel/random/uuid)
    # Simplified: the same 20 numbers repeat.
    numbers() { yes "$(shuf -n 20 -i 1-2000000000 | sed "s/^/$(date +%T.000),$id,1000,/")" | head -n "$count"; }
    while :; do
      echo "Writing $count random numbers"
      sleep 1
      case $file in -) numbers ;; */random) ;; *) numbers >> "$file" || exit 1 ;; esac
      echo Done
      [ "${3:-0}" -gt 0 ] || exit 0
      sleep "$3"
    done
  /usr/local/bin/java: |
    #!/bin/sh
    while [ $# -gt 0 ]; do
      [ "$1" = RandomRunner ] && { shift; exec random-generator-runner "$@"; }
      shift
    done
    if [ "$WAIT_FOR_POST_START" = true ]; then
      until [ -f /tmp/postStart-done ]; do echo 'Waiting for the postStart hook'; sleep 10; done
      echo "The postStart hook wrote: $(cat /tmp/postStart-done)"
    fi
    rm -f /tmp/random-generator-ready
    sleep "${DELAY_STARTUP:-0}"
    # Its web server needs a folder in /tmp.
    mkdir -p /tmp/tomcat || exit 1
    (sleep 2; touch /tmp/random-generator-ready) &
    export INSTANCE_ID=$(cat /proc/sys/kernel/random/uuid)
    exec random-generator
routes:
  - path: /
    type: application/json
    script: |
      use_cpu $((${query_burn:-0} > 0 ? 500 : 1))
      number=$(shuf -n 1 -i 1-2000000000)
      [ -z "$LOG_FILE" ] || echo "$(date +%T.000),$INSTANCE_ID,1000,$number" >> "$LOG_FILE" || exit 1
      [ -z "$LOG_URL" ] || curl -sSo /dev/null -d "{\"id\":\"$INSTANCE_ID\",\"random\":$number}" "$LOG_URL" || exit 1
      echo "{\"random\":$number,\"id\":\"$INSTANCE_ID\",\"version\":\"$APP_VERSION\"${PATTERN:+,\"pattern\":\"$PATTERN\"}}"
  - path: /info
    type: application/json
    script: |
      jq -nc --arg labels "$(cat /pod-info/labels 2> /dev/null)" --arg annotations "$(cat /pod-info/annotations 2> /dev/null)" '
        env | { id: .INSTANCE_ID, version: .APP_VERSION, pattern: (.RANDOM_PATTERN // .PATTERN // "None"), logFile: .LOG_FILE,
          logUrl: .LOG_URL, seed: .SEED, "build-type": .BUILD_TYPE, POD_IP, NODE_NAME, labels: $labels, annotations: $annotations,
          env: with_entries(select(.key | test("^(REQUEST|header)_") | not)) } | with_entries(select(.value != null and .value != ""))'
  - path: /actuator/health
    type: application/json
    script: |
      if [ -z "$down" ]; then echo '{"status":"UP"}'; else set_status 503; echo '{"status":"DOWN"}'; fi
  - { path: /toggle-live, script: 'if [ -z "$down" ]; then remember down yes; else remember down ""; fi' }
  - { path: /toggle-ready, script: "rm /tmp/random-generator-ready 2> /dev/null || touch /tmp/random-generator-ready" }
  - { path: /memory-eater, script: 'use_memory "$query_mb"' }
  - { path: /shutdown, script: "write_log 'Shutting down on request'; stop_server" }
  - { path: [/logs, /tmp/logs], type: text/plain, script: '[ -z "$LOG_FILE" ] || cat "$LOG_FILE"' }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
