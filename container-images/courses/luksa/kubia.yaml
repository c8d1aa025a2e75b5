# Names the pod that has answered. v3 fails from its fifth request on, so that a readiness probe can stop its rollout.
image: luksa/kubia
describedTags: [latest]
sizeMB: 250
ports: [8080]
startTime: 300ms
memory: 20Mi
page: |
  Pod {pod} has answered
logs:
  - { after: 290ms, line: "The kubia server has started" }
requestLog: "Request from {client}"
variants:
  - { tags: [v1, v2, v4], stop: ignored, page: "Pod {pod} runs v{version}\n" }
  - tags: [v3]
    stop: ignored
    routes:
      - path: /*
        type: text/plain
        script: |
          [ "$REQUEST_COUNT" -lt 5 ] || { echo "Pod $HOSTNAME has an internal error"; exit 1; }
          echo "Pod $HOSTNAME runs v3"
