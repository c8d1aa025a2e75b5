# A background worker that logs to its output or only to a file, and has metrics.
image: courselabs/fulfilment-processor
describedTags: [latest]
sizeMB: 40
ports: [9110]
contents: busybox
entrypoint: [/app/start]
executables: [Fulfilment.Processor]
files:
  /app/logs/: ""
  /app/start: |
    #!/bin/sh
    while sleep 10; do
      order=$((order + 1))
      line="$(date '+%F %T') [INF] Fulfilled order $order"
      [ "$Observability__Logging__Console" = false ] || echo "$line"
      [ "$Observability__Logging__File" = true ] && echo "$line" >> "${Observability__Logging__LogFilePath:-/app/logs/log}"
    done &
    exec Fulfilment.Processor
routes:
  - { path: /metrics, type: text/plain, script: 'echo "fulfilment_requests_total{status=\"processed\"} $REQUEST_COUNT"' }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
