# Made for lessons: slow to pull, to start and to stop.
image: kubelab/slow
tags:
  newest: ["1"]
sizeMB: 600
extraPullTime: 15s
ports: [8080]
startTime: 20s
stop: { after: 10s }
executables: [slow]
page: |
  at last
