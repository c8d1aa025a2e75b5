# Reads questions from MongoDB, which shows whether a volume has kept its data.
# Simplified: it shows only the text of a question, and takes no answers.
image: luksa/quiz-api
describedTags: ["0.1", "0.2"]
sizeMB: 12
ports: [8080]
portFrom: [LISTEN_ADDRESS]
startTime: 30ms
memory: 6Mi
contents: busybox
entrypoint: [/quiz-api]
executables: [quiz-server]
scriptTools: [mongosh]
logs:
  - { after: 20ms, line: "{slashed} The quiz API is ready" }
files:
  /quiz-api: |
    #!/bin/sh
    while [ $# -gt 0 ]; do
      case $1 in
        --listen-address) export LISTEN_ADDRESS=$2 ;;
        --listen-address=*) export LISTEN_ADDRESS=${1#*=} ;;
        --mongo-address) export MONGO_ADDRESS=$2 ;;
        --mongo-address=*) export MONGO_ADDRESS=${1#*=} ;;
      esac
      shift
    done
    exec quiz-server
routes:
  - { path: /, type: text/plain, text: "The quiz API in pod {pod}\n" }
  - path: [/healthz/ready, /questions/*]
    method: GET
    type: application/json
    script: |
      host=$(echo "${MONGO_ADDRESS:-127.0.0.1}" | sed 's|^.*://||; s|[:/,].*||')
      ask() { answer=$(mongosh --quiet --host "$host" kiada --eval "$1" 2>&1) || { echo "ERROR: $answer"; exit 1; }; }
      ask 'db.questions.countDocuments()'
      [ "$REQUEST_PATH" = /healthz/ready ] && { echo Ready; exit; }
      id=${REQUEST_PATH##*/}
      [ "$id" = random ] && id=$((RANDOM % (answer > 0 ? answer : 1) + 1))
      ask "db.questions.findOne({ id: $id })"
      answer=$(echo "$answer" | sed -n "s/.* text: ['\"]\(.*\)['\"],.*/\1/p")
      [ -n "$answer" ] || { set_status 404; echo "ERROR: there is no question ${REQUEST_PATH##*/}"; exit; }
      echo "{\"id\":$id,\"text\":\"$answer\"}"
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
