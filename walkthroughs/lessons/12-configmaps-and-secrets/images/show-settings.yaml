# Prints its settings every five seconds.
image: lab/show-settings
sizeMB: 2
contents: busybox
args: command
command: [/show-settings]
files:
  /show-settings: |
    #!/bin/sh
    trap 'exit 0' TERM
    while true; do
      if [ -n "$PASSWORD" ]; then password=set; else password=missing; fi
      echo "variable=$COLOR file=$(cat /config/COLOR) password=$password"
      sleep 5 & wait
    done
