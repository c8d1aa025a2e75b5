# The API behind the image gallery.
# Simplified: the real one asks NASA for the picture, so it also needs egress to the internet.
image: kiamol/ch14-image-of-the-day
describedTags: [latest]
sizeMB: 100
ports: [80]
startTime: 3s
memory: 120Mi
contents: debian
executables: [java]
logs:
  - { after: 2990ms, line: "The picture API is ready. kubelab doesn't let it call NASA, so it always has the same picture." }
routes:
  - path: /image
    type: application/json
    text: |
      {"url":"https://example.com/moon.jpg","caption":"The Moon over a hill","copyright":null}
  - { path: /actuator/health, type: application/json, text: "{\"status\":\"UP\"}\n" }
  - { path: /actuator/prometheus, type: text/plain, text: "process_cpu_usage 0.01\n" }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
