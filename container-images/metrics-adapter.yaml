# Made for this simulation: serves the custom and external metrics that `set-metric NAME VALUE` stores.
image: kubelab/metrics-adapter
tags:
  newest: ["1"]
sizeMB: 2
ports: [6443]
tlsPorts: [6443]
memory: 4Mi
executables: [metrics-adapter]
contents: busybox
files:
  /metrics/: ""
  /usr/local/bin/set-metric: |
    #!/bin/sh
    if ! echo "$*" | grep -qE '^[A-Za-z0-9][^/ ]* [0-9]+(\.[0-9]+)?[mkMG]?$'; then
      echo 'Usage: set-metric NAME VALUE, such as: set-metric queue_length 30' >&2
      exit 2
    fi
    echo "$2" > "/metrics/$1"
routes:
  - path: /apis/*
    type: application/json
    script: |
      api=${REQUEST_PATH#/apis/}
      name=${api##*/}
      case $api in
        external.*/namespaces/*) kind=ExternalMetricValueList metric="\"metricName\":\"$name\"" ;;
        */namespaces/*) kind=MetricValueList metric="\"metric\":{\"name\":\"$name\"}" ;;
        *) echo "{\"kind\":\"APIResourceList\",\"apiVersion\":\"v1\",\"groupVersion\":\"$api\",\"resources\":[]}"; exit ;;
      esac
      if [ -f "/metrics/$name" ]; then item="{$metric,\"value\":\"$(cat "/metrics/$name")\"}"; fi
      echo "{\"kind\":\"$kind\",\"apiVersion\":\"${api%%/namespaces/*}\",\"metadata\":{},\"items\":[$item]}"
