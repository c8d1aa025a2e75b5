# A server that needs 15 seconds to start.
image: lab/search
sizeMB: 5
ports: [8080]
startTime: 15s
page: |
  0 results
logs:
  - { after: 10ms, line: Loading the index }
  - { after: 15s, line: Listening on port 8080 }
