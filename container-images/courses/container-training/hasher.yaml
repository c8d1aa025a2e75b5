# Answers a POST with the SHA-256 of its body.
image: dockercoins/hasher
describedTags: [v0.1]
sizeMB: 110
ports: [80]
memory: 25Mi
contents: busybox
tools: [curl]
requestLog: "{client} {method} {path}"
routes:
  - { path: /, method: POST, type: text/plain, script: 'sleep 0.2; printf %s "$REQUEST_BODY" | sha256sum | head -c 64' }
  - { path: /, type: text/plain, text: "hasher in pod {pod}\n" }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
