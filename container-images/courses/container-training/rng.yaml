# Gives out random bytes. One pod manages ten requests a second, which makes it the bottleneck of DockerCoins.
image: dockercoins/rng
describedTags: [v0.1]
sizeMB: 25
ports: [80]
portFrom: [FLASK_RUN_PORT]
memory: 20Mi
contents: busybox
stop: ignored
requestLog: "{client} {method} {path}"
routes:
  - path: /*
    type: text/plain
    script: |
      # A worker asks for a second's worth of requests at once, and gets as many as are left of the ten.
      if [ -n "$query_units" ]; then
        now=$(date +%s)
        [ "$now" = "$second" ] || used=0
        units=$((10 - used < query_units ? 10 - used : query_units))
        remember second "$now"
        remember used $((used + units))
        echo "$units $RANDOM$RANDOM$RANDOM"
        exit
      fi
      # All others queue, so a load test makes a probe time out. The times are in hundredths of a second.
      read -r uptime rest < /proc/uptime
      now=${uptime%.*}${uptime#*.} free=0 cost=10
      [ "$REQUEST_PATH" = / ] && cost=0
      [ -f /dev/shm/rng ] && read -r free < /dev/shm/rng
      delay=$((free > now ? free - now + cost : cost))
      echo $((now + delay)) > /dev/shm/rng
      usleep $((delay * 10000))
      if [ $cost = 0 ]; then echo "rng in pod $HOSTNAME"; else echo "$RANDOM$RANDOM$RANDOM"; fi
