# The Apache web server.
image: httpd
tags:
  newest: ["2.4.68"]
  lines: ["2.2.34"]
sizeMB: 60
server: [httpd]
ports: [80]
configuredBy: [/usr/local/apache2/conf]
startTime: 120ms
memory: 6Mi
stop:
  after: 120ms
  logs: ["[{apache}] [mpm_event:notice] [pid 1:tid 1] AH00492: caught SIGWINCH, shutting down gracefully"]
executables: [httpd-foreground, httpd]
tools: [apachectl, ab]
contents: debian
page: |
  <html><body><h1>It works!</h1></body></html>
logs:
  - {
      after: 90ms,
      line: "[{apache}] [mpm_event:notice] [pid 1:tid 1] AH00489: Apache/{version} (Unix) configured -- resuming normal operations",
    }
  - { after: 92ms, line: "[{apache}] [core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'" }
env: { HTTPD_VERSION: "{version}" }
conditions:
  - when: { user: root, dropped: [SETUID, SETGID], notMounted: [/usr/local/apache2/conf*], noOption: [-f] }
    log: "[{apache}] [unixd:alert] [pid 8:tid 8] (1)Operation not permitted: AH02156: setgid: unable to set group id to Group 33"
    cause: "Apache runs as root and switches its workers to the user www-data, but the capability SETUID or SETGID is dropped"
    repair: "Add the capabilities SETUID and SETGID"
  - when: { cannotWrite: /usr/local/apache2/logs/httpd.pid, fileLacks: { "{-f|/usr/local/apache2/conf/httpd.conf}": "PidFile *" } }
    after: 60ms
    log: "[{apache}] [core:error] [pid 1:tid 1] ({code}){reason}: AH00099: could not create {path}"
    cause: "Apache must write to {path}, but {obstacle}"
    repair: Mount an emptyDir at /usr/local/apache2/logs
  - when: { mounted: /usr/local/apache2/conf, noOption: [-f], missing: /usr/local/apache2/conf/httpd.conf }
    log: "httpd: Could not open configuration file /usr/local/apache2/conf/httpd.conf: No such file or directory"
    cause: "the volume at {path} hides all files of the image there, and has no httpd.conf"
    repair: Mount single files with subPath
  - when:
      {
        mounted: /usr/local/apache2/conf/httpd.conf,
        noOption: [-f],
        fileLacks: { /usr/local/apache2/conf/httpd.conf: "LoadModule mpm_*|Include*" },
        from: "2.4.29",
      }
    log: "AH00534: httpd: Configuration error: No MPM loaded."
    cause: the mounted httpd.conf replaces the whole configuration of the image, and loads no module for handling connections
    repair: Begin with a copy of the image's httpd.conf, which has the LoadModule lines
