# Gives out random bytes. One pod manages ten requests a second, which makes it the bottleneck of DockerCoins.
image: dockercoins/rng
describedTags: [v0.1]
sizeMB: 25
ports: [80]
memory: 20Mi
contents: busybox
stop: ignored
requestLog: "{client} {method} {path}"
routes:
  - { path: /, type: text/plain, text: "rng in pod {pod}\n" }
  - path: /*
    type: text/plain
    script: |
      if [ -n "$query_units" ]; then
        now=$(date +%s)
        [ "$now" = "$second" ] || used=0
        units=$((10 - used < query_units ? 10 - used : query_units))
        remember second "$now"
        remember used $((used + units))
        printf '%s ' $units
      fi
      echo "$RANDOM$RANDOM$RANDOM"
