# Without a command it starts a shell, which ends at once.
image: almalinux
tags:
  newest: ["10.1"]
  words: [minimal, kitten]
sizeMB: 65
command: [bash]
args: command
