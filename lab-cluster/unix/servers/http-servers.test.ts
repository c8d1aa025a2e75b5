// Tests the small HTTP servers that tutorials use: what their clients get.
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';
import { describedServer } from './described-server.ts';
import { servers } from './registry.ts';

function ask(server: string, requests: string, environment: Readonly<Record<string, string>> = {}): string {
  const script = `${server} > /tmp/log 2>&1 & sleep 0.1; ${requests}`;
  const files = { '/site/a.txt': 'A\n', '/site/deep/index.html': 'deep\n' };
  return runCommand(['sh', '-c', script], { tools: servers, files, environment, folder: '/site' }).stdout;
}

test('servers and clients of databases name their release, and start no second server', () => {
  const environment = { HTTPD_VERSION: '2.4.62', PG_VERSION: '16.4', REDIS_VERSION: '8.2.1', MYSQL_VERSION: '8.4.6' };
  const { stdout } = runCommand(
    ['sh', '-c', 'httpd -v; postgres --version; redis-server --version; psql --version; mysql --version'],
    {
      tools: servers,
      environment,
    },
  );
  expect(stdout.split('\n')).toEqual([
    'Server version: Apache/2.4.62 (Unix)',
    'postgres (PostgreSQL) 16.4',
    'Redis server v=8.2.1 sha=00000000:0 malloc=jemalloc-5.3.0 bits=64',
    'psql (PostgreSQL) 16.4',
    'mysql  Ver 8.4.6 for Linux on x86_64 (MySQL Community Server - GPL)',
    '',
  ]);
});

test('httpd logs no size for HEAD, and does not repeat the path of a missing page', () => {
  const { stdout } = runCommand(
    ['sh', '-c', 'httpd > /tmp/log & sleep 0.1; curl -sI localhost > /dev/null; curl -s localhost/nope; cat /tmp/log'],
    {
      tools: servers,
    },
  );
  expect(stdout).toContain('<p>The requested URL was not found on this server.</p>');
  expect(stdout).toMatch(/"HEAD \/ HTTP\/1.1" 200 -\n/);
});

test('httpd serves its page, and 404 for others', () => {
  expect(ask('httpd-foreground', 'curl -s localhost; curl -s -o /dev/null -w "%{http_code}" localhost/nope')).toBe(
    '<html><body><h1>It works!</h1></body></html>\n404',
  );
});

test('python -m http.server serves the files of its folder, and logs the requests', () => {
  expect(
    ask(
      'python3 -m http.server 8080',
      'curl -s localhost:8080/a.txt; curl -sL localhost:8080/deep; curl -s localhost:8080 | grep -c href; sed "s/ (.*)//" /tmp/log',
    ),
  ).toBe(
    `A
deep
2
Serving HTTP on 0.0.0.0 port 8080 ...
127.0.0.1 - - [01/Jan/2026 00:00:00] "GET /a.txt HTTP/1.1" 200 -
127.0.0.1 - - [01/Jan/2026 00:00:00] "GET /deep HTTP/1.1" 301 -
127.0.0.1 - - [01/Jan/2026 00:00:00] "GET /deep/ HTTP/1.1" 200 -
127.0.0.1 - - [01/Jan/2026 00:00:00] "GET / HTTP/1.1" 200 -
`,
  );
});

test.each([
  ['agnhost netexec --http-port=8080', 'localhost:8080/hostname', 'test'],
  ['agnhost netexec', '"localhost:8080/echo?msg=hello"', 'hello'],
  ['agnhost netexec', '"localhost:8080/shell?cmd=echo+1"', '{\n  "output": "1\\n"\n}\n'],
  ['agnhost serve-hostname', 'localhost:9376', 'test'],
  ['http-echo -text=hi -listen=:80', 'localhost', 'hi\n'],
  ['whoami', 'localhost | head -1', 'Hostname: test\n'],
  ['etcd', 'localhost:2379/health', '{"health":"true","reason":""}'],
  ['podinfo', 'localhost:9898/healthz', '{\n  "status": "OK"\n}\n'],
])('%s answers %s', (server, request, answer) => {
  expect(ask(server, `curl -s ${request}`)).toBe(answer);
});

test('memcached keeps values', () => {
  const commands = String.raw`printf 'set a 0 0 2\r\nhi\r\nget a\r\ndelete a\r\nget a\r\nnope\r\nquit\r\n' | nc localhost 11211`;
  expect(ask('memcached', commands)).toBe('STORED\r\nVALUE a 0 2\r\nhi\r\nEND\r\nDELETED\r\nEND\r\nERROR\r\n');
});

test('porter serves a text on each port that its variables name', () => {
  expect(
    ask('agnhost porter', 'curl -s localhost:81; curl -s localhost:82', { SERVE_PORT_81: 'one', SERVE_PORT_82: 'two' }),
  ).toBe('onetwo');
});

test('agnhost liveness fails its probes after 10 seconds', () => {
  const status = 'curl -s -w " %{http_code} " localhost:8080/healthz';
  expect(ask('agnhost liveness', `${status}; sleep 10; ${status}`)).toMatch(/^ok 200 error: 10\.\d+ 500 $/);
});

test('podinfo ignores the variable that a Service of its name sets', () => {
  expect(ask('podinfo', 'curl -s localhost:9898/healthz', { PODINFO_PORT: 'tcp://10.96.0.9:80' })).toContain('OK');
});

test('podinfo accepts only its own tokens', () => {
  const validate = 'curl -sH "Authorization: Bearer $token" localhost:9898/token/validate';
  expect(ask('podinfo', `token=$(curl -sd ann localhost:9898/token | jq -r .token); ${validate}`)).toContain(
    '"token_name": "ann"',
  );
  expect(ask('podinfo', `token=ann.1; ${validate}`)).toContain('invalid token');
});

test('podinfo can be made unready', () => {
  const status = 'curl -s -o /dev/null -w "%{http_code} " localhost:9898/readyz; ';
  expect(ask('podinfo', `${status} curl -s -X POST localhost:9898/readyz/disable > /dev/null; ${status}`)).toBe(
    '200 503 ',
  );
});

test('a described server names its pod and the services that it called', () => {
  const page = 'This is {pod}.\n{services}';
  const run = describedServer({ ports: [8080], tlsPorts: [], page, exitCode: 0 });
  const environment = {
    CART_ADDR: 'localhost:8080',
    DB_HOST: 'localhost',
    DB_PORT: '1',
    API: 'http://nowhere/v1',
    PORT: '8080',
    WEB_SERVICE_HOST: '10.96.0.1',
  };
  const script =
    'described & sleep 0.1; curl -s localhost:8080; curl -s -H "Accept: text/html" localhost:8080 | grep -c "<tr>"; curl -s localhost:8080/health';
  const { stdout } = runCommand(['sh', '-c', script], { tools: [{ names: ['described'], run }], environment });
  expect(stdout).toBe(
    'This is test.\nnowhere:80 unknown host\nlocalhost:8080 answers\nlocalhost:1 connection refused\n3\nThis is test.\n',
  );
});
