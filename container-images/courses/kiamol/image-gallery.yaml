# A page that calls two other Services, so a NetworkPolicy can break it.
image: kiamol/ch14-image-gallery
describedTags: [latest]
sizeMB: 10
ports: [80]
startTime: 30ms
memory: 5Mi
contents: busybox
executables: [/web/server]
env: { IMAGE_API_URL: "http://apod-api/image", ACCESS_API_URL: "http://apod-log/access-log" }
routes:
  - { path: /metrics, type: text/plain, script: 'echo "image_gallery_requests_total{code=\"200\",method=\"get\"} ${shown:-0}"' }
  - path: /*
    script: |
      fail() { write_log "No answer from $1"; echo "No answer from $1"; exit 1; }
      picture=$(wget -qO- -T 30 "$IMAGE_API_URL" 2> /dev/null) || fail "$IMAGE_API_URL"
      wget -qO /dev/null -T 30 --post-data "{\"clientIp\":\"$REQUEST_CLIENT\"}" "$ACCESS_API_URL" 2> /dev/null || fail "$ACCESS_API_URL"
      remember shown $((shown + 1))
      echo "<h1>Picture of the day</h1><p>$(echo "$picture" | sed 's/.*"caption":"\([^"]*\)".*/\1/')</p>"
