# Mines DockerCoins: gets bytes from rng, has hasher hash them, and counts in Redis. v0.3 is missing on purpose.
# Simplified: one round of calls stands for the four of each second, and rng says how many of them it had time for.
image: dockercoins/worker
tags: { exact: [v0.1, v0.2] }
sizeMB: 25
contents: busybox
args: command
command: [/app/worker]
scriptTools: [redis-cli]
files:
  /app/worker: |
    #!/bin/sh
    round() {
      service=rng && bytes=$(wget -qO- -T 5 'http://rng/32?units=4') &&
        service=hasher && hash=$(wget -qO- -T 5 --post-data "$bytes" http://hasher/) &&
        service=redis && /opt/kubelab/redis-cli -h redis incrby hashes "${bytes%% *}" > /dev/null
    }
    while :; do
      if round 2> /dev/null; then
        echo "INFO: hashes in the last second: ${bytes%% *}"
        case $hash in 0*) /opt/kubelab/redis-cli -h redis hset wallet "$hash" 1 > /dev/null ;; esac
        sleep 0.8
      else
        echo "ERROR: cannot reach $service, trying again in 10 seconds"
        sleep 10
      fi
    done
