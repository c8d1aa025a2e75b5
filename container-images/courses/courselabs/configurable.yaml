# Shows its settings and where each comes from. It can be told to fail after a number of requests.
image: sixeyed/configurable
describedTags: ["21.04"]
sizeMB: 47
ports: [80]
portFrom: [ASPNETCORE_URLS]
startTime: 600ms
memory: 25Mi
contents: busybox
executables: [dotnet]
scriptTools: [jq]
workingDir: /app
conditions:
  - when: { mounted: /app }
    code: 145
    log: "dotnet cannot start /app/configurable.web.dll, because there is no such file."
    cause: a volume is mounted at /app, and hides the program that the image has there
    repair: Mount the volume at a folder of its own, such as /app/config
logs:
  - { after: 590ms, line: "info: The page of settings is ready" }
files:
  /app/configurable.web.dll: ""
  /app/appsettings.json: |
    { "Configurable": { "Release": "21.04", "Environment": "DEV" }, "Features": { "Caching": false } }
routes:
  - path: /
    script: |
      [ -z "$broken" ] || { echo 'The application has failed.'; exit 1; }
      [ "$REQUEST_COUNT" = "$Configurable__FailAfterCallCount" ] && remember broken yes
      echo "<h1>Settings of $HOSTNAME</h1><pre>"
      # Later lines win.
      {
        for file in /app/appsettings.json /app/config/override.json /app/secrets/secret.json; do
          [ -f $file ] && jq -r --arg file "${file#/app/}" \
            'paths(type != "object" and type != "array") as $p | "\($p | join(":"))=\(getpath($p)) (from \($file))"' $file
        done
        env | sed -n '/^[A-Za-z][^=]*__/{s/__/:/g; s/$/ (from the environment)/p;}'
      } | awk -F= '{ last[$1] = $0 } END { for (key in last) print last[key] }' | sort
      echo '</pre>'
  - { path: /healthz, type: text/plain, script: '[ -z "$broken" ] && echo Ok' }
  - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
