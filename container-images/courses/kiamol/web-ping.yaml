# Requests the site in TARGET again and again, and logs the result.
# Simplified: it sends no requests, because the chapter's sites aren't on the simulated internet.
image: kiamol/ch10-web-ping
describedTags: [latest]
sizeMB: 40
contents: busybox
args: command
command: [web-ping]
env: { TARGET: blog.sixeyed.com, METHOD: HEAD, INTERVAL: "3000" }
files:
  /usr/local/bin/web-ping: |
    #!/bin/sh
    echo "Pinging $TARGET with $METHOD every $INTERVAL ms"
    while sleep $(((INTERVAL + 999) / 1000)); do
      count=$((count + 1))
      echo "Request $count to $TARGET (kubelab doesn't send it)"
    done
