# The interpreter. Without a command it exits, because its input is empty.
image: ruby
tags:
  newest: ["4.0.6"]
  words: [preview]
sizeMB: 360
exit: { after: 200ms }
interactive: true
args: command
