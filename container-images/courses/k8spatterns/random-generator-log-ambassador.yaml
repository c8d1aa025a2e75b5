# An ambassador that logs what the random generator posts to it.
# Simplified: the real one listens only on localhost.
image: k8spatterns/random-generator-log-ambassador
describedTags: [latest]
sizeMB: 350
ports: [9009]
memory: 15Mi
contents: debian
logs:
  - { after: 190ms, line: "The ambassador listens on port 9009" }
routes:
  - { path: /*, method: POST, script: 'write_log "Received $REQUEST_BODY"' }
