# Answers with its variables as JSON, which shows the pod that a Service has chosen.
image: jpetazzo/httpenv
aliases: [bretfisher/httpenv]
describedTags: [latest]
sizeMB: 8
ports: [8888]
startTime: 20ms
memory: 3Mi
contents: busybox
scriptTools: [jq]
logs:
  - { after: 15ms, line: "Listening on port 8888" }
routes:
  - path: /*
    type: application/json
    script: jq -nc 'env | with_entries(select(.key | test("^(REQUEST|header|query)_") | not))'
