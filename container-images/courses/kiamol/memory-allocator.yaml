# Takes more memory every five seconds, until a limit kills it.
image: kiamol/ch12-memory-allocator
describedTags: [latest]
sizeMB: 8
contents: busybox
args: command
command: [/app/server]
scriptTools: [stress]
files:
  /app/server: |
    #!/bin/sh
    trap exit TERM
    step=${KIAMOL_ALLOCATION:-10}
    # Simplified: it stops growing after 40 steps.
    for count in $(seq 40); do
      /opt/kubelab/stress -q --vm 1 --vm-bytes "${step}M" --vm-hang 0 &
      echo "Holding about $((count * step))MiB"
      sleep "${KIAMOL_INTERVAL:-5}" & wait $!
    done
    wait
