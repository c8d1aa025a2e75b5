# Alpine with curl and jq. Its arguments are those of curl.
image: k8spatterns/curl-jq
describedTags: [latest]
sizeMB: 10
contents: busybox
entrypoint: [curl]
tools: [curl, jq, dig, host, apk]
