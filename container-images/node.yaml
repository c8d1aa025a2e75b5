# The JavaScript runtime, on Debian with the tools of buildpack-deps. Without a command it reads its program from standard input.
image: node
tags:
  newest: ["26.7.0"]
  lines: ["25.2.1", "24.11.1", "22.21.1", "20.19.6", "18.20.8", "16.20.2", "14.21.3", "12.22.12", "10.24.1", "8.17.0"]
  words: [current, krypton, jod, iron, hydrogen, gallium, fermium, erbium, dubnium, carbon, boron, argon, chakracore]
sizeMB: 390
command: [node]
contents: debian
args: command
tools: [node, nodejs, npm, npx, yarn, curl, wget]
env: { NODE_VERSION: "{version}" }
