// Tests that a server which listens at 127.0.0.1 refuses connections to the address of its pod.
import { expect, test } from 'vitest';
import { servers } from '../servers/registry.ts';
import { runCommand } from '../testing.ts';

/** Without Apache, whose name busybox's server has too. */
const tools = servers.filter(({ names }) => !names.includes('httpd'));

test.each([
  'python -m http.server 81 --bind HOST',
  `python -c 'import socket, time; s = socket.socket(); s.bind(("HOST", 81)); s.listen(); time.sleep(9)'`,
  `node -e 'require("http").createServer(() => {}).listen(81, "HOST")'`,
  `echo 'server { listen HOST:81; }' > /etc/nginx/conf.d/default.conf; nginx`,
  'redis-server --port 81 --bind HOST',
  'http-echo -listen=HOST:81 -text=a',
  'httpd -f -p HOST:81',
  'nc -lk -s HOST -p 81',
])('%s', (server) => {
  const reached = (host: string): string => {
    const ask =
      'for to in 127.0.0.1 10.244.1.5; do nc -z $to 81 && echo $to; done; netstat -tln | grep -o "[0-9.]*:81"';
    return runCommand(['sh', '-c', `(${server.replace('HOST', host)}) > /dev/null 2>&1 & sleep 2; ${ask}`], { tools })
      .stdout;
  };
  expect(reached('0.0.0.0')).toBe('127.0.0.1\n10.244.1.5\n0.0.0.0:81\n');
  expect(reached('127.0.0.1')).toBe('127.0.0.1\n127.0.0.1:81\n');
});
