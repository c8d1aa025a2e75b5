# The interpreter, on Debian. Without a command it reads its program from standard input.
image: perl
tags:
  newest: ["5.45.2"]
  words: [threaded, devel]
sizeMB: 340
command: [perl]
contents: debian
tools: [perl]
args: command
