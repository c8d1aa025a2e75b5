# Counts its starts in a file, and prints the number.
image: lab/counter
sizeMB: 2
contents: busybox
args: command
command: [/counter]
files:
  /counter: |
    #!/bin/sh
    trap 'exit 0' TERM
    mkdir -p /data
    date >> /data/starts
    echo "Start number $(wc -l < /data/starts)"
    sleep infinity & wait
