# Does nothing until it is stopped. Kubernetes runs one in every pod.
image: registry.k8s.io/pause
aliases: [k8s.gcr.io/pause, gcr.io/google_containers/pause, gcr.io/google-containers/pause]
tags:
  newest: ["3.10.1"]
sizeMB: 0.3
ports: []
startTime: 10ms
stop: { after: 10ms }
contents: none
executables: [/pause]
user: "65535:65535"
