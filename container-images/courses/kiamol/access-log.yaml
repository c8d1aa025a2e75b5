# Counts the visits that the image gallery reports.
image: kiamol/ch14-access-log
describedTags: [latest]
sizeMB: 45
ports: [80]
portFrom: [PORT]
memory: 30Mi
contents: busybox
stop: ignored
logs:
  - { after: 190ms, line: "The access log is ready" }
routes:
  - path: /access-log
    method: POST
    status: 201
    type: text/plain
    script: remember visits $((visits + 1)); write_log "Visit $REQUEST_BODY"; echo Created
  - { path: /stats, type: application/json, script: 'echo "{\"logs\":${visits:-0}}"' }
  - { path: /metrics, type: text/plain, script: 'echo "access_log_total ${visits:-0}"' }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
