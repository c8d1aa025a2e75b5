# The Java toolchain. Without a command it starts jshell, which exits because its input is empty.
image: openjdk
tags:
  newest: ["28.0.0.0"]
  words: [jdk, jre, oracle, oraclelinux, headless, experimental]
sizeMB: 240
exit: { after: 900ms }
interactive: true
args: command
