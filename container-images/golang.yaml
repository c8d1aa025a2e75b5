# The Go toolchain. Without a command it starts a shell, which ends at once.
image: golang
tags:
  newest: ["1.27.0"]
  words: [tip, cross]
sizeMB: 300
exit: { after: 60ms }
interactive: true
args: command
