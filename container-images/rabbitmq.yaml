# The message broker; tags with `management` also serve a web page on port 15672.
image: rabbitmq
tags:
  newest: ["4.3.5"]
  words: [management]
sizeMB: 110
server: [rabbitmq-server]
protocol: tcp
ports: [4369, 5671, 5672, 15672, 15691, 15692, 25672]
configuredBy: [/etc/rabbitmq]
startTime: 6s
memory: 60Mi
stop: { after: 2s }
executables: [rabbitmq-server, docker-entrypoint.sh]
logs:
  - { after: 2s, line: "{iso} [notice] <0.44.0> Application syslog exited with reason: stopped" }
  - { after: 5900ms, line: "{iso} [info] <0.10.0> Server startup complete; 4 plugins started." }
