# Java. Without a command it starts jshell, which exits because its input is empty.
image: eclipse-temurin
sizeMB: 190
exit: { after: 900ms }
interactive: true
args: command
