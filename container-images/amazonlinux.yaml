# Without a command it starts a shell, which ends at once.
image: amazonlinux
tags:
  newest: ["2023.12.20260817.0"]
  words: [minimal, with, sources]
sizeMB: 53
command: [bash]
args: command
