# Without a command it starts a shell, which ends at once.
image: debian
tags:
  newest: ["13.6"]
  words: [experimental, backports, buggy, squeeze]
sizeMB: 49
command: [bash]
contents: debian
args: command
