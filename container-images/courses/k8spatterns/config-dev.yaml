# An init container that copies the settings for development into the folder of its argument.
image: k8spatterns/config-dev
describedTags: ["1"]
sizeMB: 1
contents: busybox
entrypoint: [cp, /config-src/demo.properties]
files:
  /config-src/demo.properties: "color=red\nlabel=Development\n"
