# The web server, as in Docker Hub's official image.
image: nginx
aliases: [public.ecr.aws/nginx/nginx, registry.k8s.io/nginx, gcr.io/google-containers/nginx, registry.k8s.io/e2e-test-images/nginx]
tags:
  newest: ["1.31.4"]
  lines:
    [
      "1.30.0",
      "1.29.4",
      "1.28.0",
      "1.27.5",
      "1.26.3",
      "1.25.5",
      "1.24.0",
      "1.23.4",
      "1.22.1",
      "1.21.6",
      "1.20.2",
      "1.19.10",
      "1.18.0",
      "1.17.10",
      "1.16.1",
      "1.15.12",
      "1.14.2",
      "1.13.12",
      "1.12.2",
      "1.11.13",
      "1.10.3",
      "1.9.15",
      "1.8.1",
      "1.7.12",
    ]
  words: [mainline, perl, otel]
sizeMB: 72
server: [nginx]
ports: [80]
configuredBy: [/etc/nginx, /var/log/nginx, NGINX_PORT]
startTime: 60ms
memory: 4Mi
stop:
  after: 80ms
  logs:
    - "{slashed} [notice] 1#1: signal 3 (SIGQUIT) received, shutting down"
    - "{slashed} [notice] 29#29: gracefully shutting down"
    - "{slashed} [notice] 30#30: gracefully shutting down"
    - "{slashed} [notice] 29#29: exiting"
    - "{slashed} [notice] 30#30: exiting"
    - "{slashed} [notice] 29#29: exit"
    - "{slashed} [notice] 30#30: exit"
    - "{slashed} [notice] 1#1: signal 17 (SIGCHLD) received from 29"
    - "{slashed} [notice] 1#1: worker process 29 exited with code 0"
    - "{slashed} [notice] 1#1: worker process 30 exited with code 0"
    - "{slashed} [notice] 1#1: exit"
executables: [nginx, nginx-debug, /docker-entrypoint.sh]
tools: [curl, envsubst, openssl]
accounts: ["nginx:101"]
processes:
  - "nginx: master process nginx -g daemon off;"
  - "nginx: worker process"
  - "nginx: worker process"
contents: debian
page: |
  <!DOCTYPE html>
  <html>
  <head>
  <title>Welcome to nginx!</title>
  </head>
  <body>
  <h1>Welcome to nginx!</h1>
  </body>
  </html>
logs:
  - { after: 10ms, line: "/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration" }
  - { after: 12ms, line: "/docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/" }
  - { after: 13ms, line: "/docker-entrypoint.sh: Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh" }
  - {
      after: 14ms,
      line: "10-listen-on-ipv6-by-default.sh: info: Getting the checksum of /etc/nginx/conf.d/default.conf",
      when: { file: /etc/nginx/conf.d/default.conf, is: writable },
    }
  - {
      after: 16ms,
      line: "10-listen-on-ipv6-by-default.sh: info: Enabled listen on IPv6 in /etc/nginx/conf.d/default.conf",
      when: { file: /etc/nginx/conf.d/default.conf, is: writable },
    }
  - {
      after: 16ms,
      line: "10-listen-on-ipv6-by-default.sh: info: can not modify /etc/nginx/conf.d/default.conf (read-only file system?)",
      when: { file: /etc/nginx/conf.d/default.conf, is: readOnly },
    }
  - {
      after: 16ms,
      line: "10-listen-on-ipv6-by-default.sh: info: /etc/nginx/conf.d/default.conf is not a file or does not exist",
      when: { file: /etc/nginx/conf.d/default.conf, is: missing },
    }
  - { after: 17ms, line: "/docker-entrypoint.sh: Sourcing /docker-entrypoint.d/15-local-resolvers.envsh" }
  - { after: 18ms, line: "/docker-entrypoint.sh: Launching /docker-entrypoint.d/20-envsubst-on-templates.sh" }
  - { after: 19ms, line: "/docker-entrypoint.sh: Launching /docker-entrypoint.d/30-tune-worker-processes.sh" }
  - { after: 20ms, line: "/docker-entrypoint.sh: Configuration complete; ready for start up" }
  - { after: 140ms, line: '{slashed} [notice] 1#1: using the "epoll" event method' }
  - { after: 141ms, line: "{slashed} [notice] 1#1: nginx/{version}" }
  - { after: 141ms, line: "{slashed} [notice] 1#1: OS: Linux 6.8.0-lab" }
  - { after: 141ms, line: "{slashed} [notice] 1#1: getrlimit(RLIMIT_NOFILE): 1048576:1048576" }
  - { after: 142ms, line: "{slashed} [notice] 1#1: start worker processes" }
  - { after: 144ms, line: "{slashed} [notice] 1#1: start worker process 29" }
  - { after: 146ms, line: "{slashed} [notice] 1#1: start worker process 30" }
env: { NGINX_VERSION: "{version}" }
conditions:
  - when: { user: root, dropped: [CHOWN], fileLacks: { "{-c|/etc/nginx/nginx.conf}": "user root*" } }
    after: 30ms
    log: 'nginx: [emerg] chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)'
    cause: nginx runs as root and gives its cache to the user nginx, but the capability CHOWN is dropped
    repair: Add the capabilities CHOWN, SETUID and SETGID, or use the image nginxinc/nginx-unprivileged
  - when: { cannotWrite: /var/cache/nginx/client_temp, fileLacks: { "{-c|/etc/nginx/nginx.conf}": "*client_body_temp_path*|stream*" } }
    after: 30ms
    log: 'nginx: [emerg] mkdir() "{path}" failed ({code}: {reason})'
    cause: "nginx must write to /var/cache/nginx, but {obstacle}"
    repair: Mount an emptyDir at /var/cache/nginx and one at /var/run, or use the image nginxinc/nginx-unprivileged
  - when:
      cannotWrite: /run/nginx.pid
      noOption: ["*pid *"]
      fileLacks: { "{-c|/etc/nginx/nginx.conf}": "pid *|!pid /run/nginx.pid;|!pid /var/run/nginx.pid;" }
    after: 30ms
    log: 'nginx: [emerg] open() "{path}" failed ({code}: {reason})'
    cause: "nginx must write to {path}, but {obstacle}"
    repair: Mount an emptyDir at /var/run, or use the image nginxinc/nginx-unprivileged
  - when: { mounted: /etc/nginx, noOption: ["-c*"], missing: /etc/nginx/nginx.conf }
    after: 30ms
    log: 'nginx: [emerg] open() "/etc/nginx/nginx.conf" failed (2: No such file or directory)'
    cause: the volume at /etc/nginx hides all files of the image there, and has no nginx.conf
    repair: Mount it at /etc/nginx/conf.d, or mount single files with subPath
  - when:
      {
        mounted: /etc/nginx,
        missing: /etc/nginx/mime.types,
        fileHas: { "{-c|/etc/nginx/nginx.conf}": "*include /etc/nginx/mime.types;*|*include mime.types;*" },
      }
    after: 30ms
    log: 'nginx: [emerg] open() "/etc/nginx/mime.types" failed (2: No such file or directory) in /etc/nginx/nginx.conf'
    cause: the volume at /etc/nginx hides the file mime.types of the image, which nginx.conf includes
    repair: Mount only /etc/nginx/nginx.conf, with subPath
