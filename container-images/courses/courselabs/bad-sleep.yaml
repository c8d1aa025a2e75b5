# Ends after half a minute, so that its pod keeps restarting.
image: courselabs/bad-sleep
describedTags: [latest]
sizeMB: 5
contents: busybox
args: command
command: [sh, -c, 'sleep "$SLEEP_SECONDS"']
env: { SLEEP_SECONDS: "30" }
tools: [curl, jq, apk]
