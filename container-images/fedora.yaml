# Without a command it starts a shell, which ends at once.
image: fedora
tags:
  newest: ["45"]
  words: [rawhide, minimal, branched, modular]
sizeMB: 60
command: [bash]
args: command
