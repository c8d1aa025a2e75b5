# The JavaScript runtime without a shell and other commands.
image: gcr.io/distroless/nodejs20-debian11
aliases:
  - gcr.io/distroless/nodejs18-debian11
  - gcr.io/distroless/nodejs18-debian12
  - gcr.io/distroless/nodejs20-debian12
  - gcr.io/distroless/nodejs20-debian13
  - gcr.io/distroless/nodejs22-debian12
  - gcr.io/distroless/nodejs22-debian13
  - gcr.io/distroless/nodejs24-debian12
  - gcr.io/distroless/nodejs24-debian13
sizeMB: 55
server: [node]
ports: []
startTime: 20ms
contents: none
executables: [/nodejs/bin/node]
