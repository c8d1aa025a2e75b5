# Without a command it starts a shell, which ends at once.
image: rockylinux
tags:
  newest: ["10.0"]
  words: [minimal]
sizeMB: 70
command: [bash]
args: command
