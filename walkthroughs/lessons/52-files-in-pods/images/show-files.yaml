# Prints what its files say every five seconds.
image: lab/show-files
sizeMB: 2
contents: busybox
args: command
command: [/show-files]
files:
  /etc/app/app.conf: found
  /show-files: |
    #!/bin/sh
    trap 'exit 0' TERM
    show() { cat "$1" 2>/dev/null || echo missing; }
    while true; do
      echo "app.conf=$(show /etc/app/app.conf) /etc/app/color=$(show /etc/app/color) /config/color=$(show /config/color)"
      sleep 5 & wait
    done
