# A small Linux that only waits, so that you can run curl, nslookup and jq in it.
image: kiamol/ch03-sleep
describedTags: [latest]
sizeMB: 5
contents: busybox
args: command
command: [sh, -c, "trap exit TERM INT; sleep infinity & wait"]
tools: [curl, jq, apk, getent]
