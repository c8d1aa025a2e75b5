# Calls an echo service on the internet for the other containers of its pod, at most five times in 15 minutes. Here the image contains
# that service, because the simulated internet does not have it.
image: bmuschko/nodejs-ambassador
describedTags: ["1.0.0"]
ports: [8081]
startTime: 300ms
memory: 20Mi
routes:
  - path: /test
    type: text/html; charset=utf-8
    script: |
      now=$(date +%s) start=0 count=0
      if [ -f /tmp/calls ]; then read -r start count < /tmp/calls; fi
      if [ $((now - start)) -ge 900 ]; then start=$now count=0; fi
      echo "$start $((count + 1))" > /tmp/calls
      if [ "$count" -ge 5 ]; then
        printf 'Too many requests have been made from this IP, please try again after an hour'
      else
        printf '{"args":{"test":"%s"},"headers":{"host":"postman-echo.com","x-forwarded-proto":"https"}}' "${query_id-undefined}"
      fi
