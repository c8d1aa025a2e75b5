# Nixery builds an image from the packages in its name, so this one has curl and no shell.
image: nixery.dev/curl
describedTags: [latest]
sizeMB: 20
contents: none
args: command
tools: [curl]
