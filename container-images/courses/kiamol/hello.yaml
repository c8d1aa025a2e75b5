# nginx with one page, which the chapter then replaces with kubectl cp.
image: kiamol/ch02-hello-kiamol
describedTags: [latest]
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
files:
  /usr/share/nginx/html/index.html: |
    <html>
      <body>
        <h1>Welcome to chapter 2</h1>
      </body>
    </html>
