# Writes the time to a log file instead of its output, so it needs a sidecar. It reads its settings only at its start.
image: kiamol/ch07-timecheck
describedTags: [latest]
sizeMB: 35
ports: [8080]
contents: busybox
entrypoint: [dotnet, TimeCheck.dll]
executables: [TimeCheck]
scriptTools: [jq]
workingDir: /app
files:
  /app/TimeCheck.dll: ""
  /config/appsettings.json: |
    { "Application": { "Version": "1.0", "Environment": "DEV" }, "Timer": { "IntervalSeconds": "5" } }
  /usr/bin/dotnet: |
    #!/bin/sh
    setting() {
      value=$(printenv "$1__$2" || /opt/kubelab/jq -r ".$1.$2 // empty" /config/appsettings.json 2> /dev/null)
      echo "${value:-$3}"
    }
    about="environment $(setting Application Environment DEV), version $(setting Application Version 1.0)"
    interval=$(setting Timer IntervalSeconds 5)
    [ "$(setting Metrics Enabled)" = true ] && TimeCheck &
    trap exit TERM
    mkdir -p /logs
    while :; do
      sleep "$interval" & wait $!
      echo "$(date '+%F %T') [INF] Time check in $about" >> /logs/timecheck.log
    done
routes:
  - { path: /metrics, type: text/plain, script: 'echo "timecheck_total $(cat /logs/timecheck.log 2> /dev/null | wc -l)"' }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
