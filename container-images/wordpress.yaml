# The content management system. Its set-up page needs a MySQL server.
image: wordpress
sizeMB: 240
server: [wordpress]
ports: [80]
configuredBy: [/etc/apache2/ports.conf]
startTime: 1200ms
memory: 30Mi
executables: [apache2-foreground, docker-entrypoint.sh]
contents: debian
tools: [curl]
workingDir: /var/www/html
logs:
  - { after: 100ms, line: "WordPress not found in /var/www/html - copying now..." }
  - { after: 1s, line: "Complete! WordPress has been successfully copied to /var/www/html" }
  - { after: 1190ms, line: "[{apache}] [mpm_prefork:notice] [pid 1] AH00163: Apache/2.4 (Debian) configured -- resuming normal operations" }
versions:
  - { before: "5.7", env: { WORDPRESS_VERSION: "{version}" } }
volumes: [/var/www/html]
data: { folder: /var/www/html }
conditions:
  - when: { entrypoint: used, user: other, cannotWrite: "{data}", data: new, dataHas: [lost+found] }
    code: 2
    log: |-
      tar: ./index.php: Cannot open: {reason}
      tar: Exiting with failure status due to previous errors
    cause: "the start script copies WordPress and must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { entrypoint: used, user: root, dropped: [CHOWN], mounted: /var/www/html, data: new, dataHas: [lost+found] }
    after: 10ms
    log: "chown: changing ownership of '.': Operation not permitted"
    cause: "its start script runs as root and gives {data} to the user www-data, but the capability CHOWN is dropped"
    repair: "Set runAsUser and fsGroup to 33, or add the capabilities CHOWN, SETUID and SETGID"
