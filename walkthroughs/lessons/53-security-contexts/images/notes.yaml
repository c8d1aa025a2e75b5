# Needs to write to its disk and to /tmp, and ends if it cannot.
image: lab/notes
sizeMB: 2
contents: busybox
args: command
command: [/notes]
files:
  /notes: |
    #!/bin/sh
    trap 'exit 0' TERM
    touch "/data/$(hostname)" /tmp/notes.pid || exit 1
    echo "Started as $(id)"
    sleep infinity & wait
