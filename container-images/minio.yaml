# Object storage with the S3 protocol.
image: minio/minio
aliases: [quay.io/minio/minio]
sizeMB: 55
ports: [9000]
startTime: 500ms
memory: 40Mi
executables: [minio, docker-entrypoint.sh]
assumedPages: true
page: |
  <?xml version="1.0" encoding="UTF-8"?><Error><Code>AccessDenied</Code><Message>kubelab does not simulate the API and the pages of MinIO.</Message></Error>
logs:
  - { after: 490ms, line: "API: http://127.0.0.1:9000" }
conditions:
  - when: { noOption: ["*"] }
    code: 0
    log: |-
      USAGE:
        minio [FLAGS] COMMAND [ARGS...]
    cause: without a command, MinIO prints its help and ends
    repair: "Set args to [server, /data]"
