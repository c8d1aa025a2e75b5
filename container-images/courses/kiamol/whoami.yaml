# Names the pod that has answered.
image: kiamol/ch02-whoami
describedTags: [latest]
sizeMB: 45
ports: [80]
memory: 20Mi
contents: busybox
executables: [dotnet]
routes:
  - { path: /, type: application/json, text: "\"This answer comes from {pod}, on Linux\"\n" }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
