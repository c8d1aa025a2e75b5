# Returns a random number. After as many calls as FailAfterCallCount says, it and its health check fail until a restart.
image: kiamol/ch03-numbers-api
describedTags: [latest]
sizeMB: 45
ports: [80]
portFrom: [ASPNETCORE_URLS]
startTime: 600ms
memory: 20Mi
contents: busybox
executables: [dotnet]
workingDir: /app
files: { /app/Numbers.Api.dll: "" }
env: { FailAfterCallCount: "0" }
logs:
  - { after: 590ms, line: "info: The numbers API is ready" }
routes:
  - path: [/rng, /sixeyed/kiamol/master/ch03/numbers/rng]
    type: application/json
    script: |
      if [ -n "$broken" ]; then
        problem='The API has failed'
        [ "$UseFailureId" = true ] && problem="$problem. Failure ID: $RANDOM-$RANDOM"
        write_log "warn: $problem"
        echo "{\"message\":\"$problem\"}"
        exit 1
      fi
      calls=$((calls + 1))
      remember calls $calls
      [ "$FailAfterCallCount" -gt 0 ] && [ $calls -ge "$FailAfterCallCount" ] && remember broken yes
      echo $((RANDOM % 100))
  - path: [/healthz, /health]
    type: text/plain
    script: if [ -z "$broken" ]; then echo Ok; else echo 'The API has failed'; exit 1; fi
  - { path: /reset, type: text/plain, script: "remember broken ''; echo Ok" }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
