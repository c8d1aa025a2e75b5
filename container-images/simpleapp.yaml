# Returns the name of its pod. Exercises about Services use it.
image: dgkanatsios/simpleapp
describedTags: [latest]
ports: [8080]
startTime: 300ms
memory: 20Mi
page: |
  Hello world from {pod}
logs:
  - { after: 290ms, line: "Running on http://0.0.0.0:8080" }
