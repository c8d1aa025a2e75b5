# Answers with the variable MESSAGE.
image: k8spatterns/mini-http-server
describedTags: [latest]
sizeMB: 4
ports: [8080]
startTime: 20ms
contents: busybox
stop: ignored
env: { MESSAGE: Hello }
routes:
  - { path: /*, type: text/plain, script: 'echo "$MESSAGE"' }
