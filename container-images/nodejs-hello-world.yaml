# Returns a greeting. Exercises about probes, Services and Ingresses use it.
image: bmuschko/nodejs-hello-world
describedTags: ["1.0.0"]
ports: [3000]
startTime: 300ms
memory: 20Mi
page: |
  Hello World
logs:
  - { after: 290ms, line: "Magic happens on port 3000" }
