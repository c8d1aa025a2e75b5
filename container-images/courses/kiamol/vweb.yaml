# nginx with a page and a text file that name the version. v3 is broken on purpose.
image: kiamol/ch09-vweb
sizeMB: 10
server: [nginx]
ports: [80]
configuredBy: [/etc/nginx]
startTime: 60ms
memory: 4Mi
executables: [nginx]
contents: busybox
tools: [curl]
accounts: ["nginx:101"]
variants:
  - tags: [v1]
    files:
      /usr/share/nginx/html/v.txt: "v1\n"
      /usr/share/nginx/html/index.html: "<body style=\"background: lightblue\"><h1>v1</h1></body>\n"
  - tags: [v2]
    files:
      /usr/share/nginx/html/v.txt: "v2\n"
      /usr/share/nginx/html/index.html: "<body style=\"background: palegreen\"><h1>v2</h1></body>\n"
  - tags: [v3]
    server: null
    ports: null
    executables: []
    args: command
    command: [/bin/sh, -c, this-will-fail]
