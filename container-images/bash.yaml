# The shell. Without a terminal its input is empty, so it exits.
image: bash
tags:
  newest: ["5.3.15"]
  words: [devel]
sizeMB: 6
command: [bash]
contents: busybox
tools: [bash, docker-entrypoint.sh]
args: command
