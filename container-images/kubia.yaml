# Names the pod that has answered. The examples of a book about Kubernetes use it.
image: luksa/kubia
describedTags: [latest]
sizeMB: 250
ports: [8080]
startTime: 300ms
memory: 20Mi
page: |
  You've hit {pod}
logs:
  - { after: 290ms, line: "Kubia server starting..." }
