# Writes a tip into a shared volume every minute.
image: luksa/quote-writer
describedTags: ["0.1"]
sizeMB: 5
contents: busybox
entrypoint: [/docker_entrypoint.sh]
command: [/var/local/output/quote]
volumes: [/var/local/output]
files:
  /docker_entrypoint.sh: |
    #!/bin/sh
    while :; do
      echo "$(date) Updating $1"
      shuf -n 1 -e 'The containers of a pod share its address.' 'A Service finds its pods by their labels.' \
        'An emptyDir lasts as long as its pod.' 'A readiness probe restarts nothing.' > "$1"
      sleep "${INTERVAL:-60}"
    done
