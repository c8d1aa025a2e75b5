# PHP; tags with `apache` serve port 80, those with `fpm` port 9000, if the pod declares it.
image: php
sizeMB: 170
startTime: 100ms
memory: 6Mi
executables: [apache2-foreground, php-fpm, docker-php-entrypoint]
logs:
  - { after: 90ms, line: "[{apache}] [core:notice] [pid 1] AH00094: Command line: 'apache2 -D FOREGROUND'" }
