// Tests curl against nginx in the same container: output, messages and exit codes.
import { expect, test } from 'vitest';
import { servers } from '../../../servers/registry.ts';
import { type RunOptions, runCommand } from '../../../testing.ts';
import { createTestNetwork } from '../../../testing-network.ts';

const configuration = `server {
  listen 80;
  location = /json { default_type application/json; return 200 '{"a": 1}'; }
  location = /old { return 302 /json; }
  location = /echo { return 200 "$request_method $content_type $request_body|$http_x_test|$http_authorization"; }
  location = /busy { return 503; }
  location = / { return 200 "home\\n"; }
}`;

const network = (): RunOptions => ({
  network: createTestNetwork({
    names: { web: '10.96.0.20', gone: '10.96.0.30', slow: '10.96.0.40' },
    unreachable: { '10.96.0.30': 'ECONNREFUSED', '10.96.0.40': 'ETIMEDOUT' },
  }),
});

function run(script: string): ReturnType<typeof runCommand> {
  const files = { '/tmp/a.txt': 'abc', '/etc/nginx/conf.d/default.conf': configuration };
  return runCommand(['sh', '-c', `nginx >/dev/null & sleep 0.1; ${script}`], { tools: servers, files, ...network() });
}

test.each([
  ['-s http://web/json', '{"a": 1}'],
  ['-sL http://web/old', '{"a": 1}'],
  ['-s -o /dev/null -w "%{http_code} %{content_type}\\n" http://web/json', '200 application/json\n'],
  ['-s -o /dev/null -w "%{http_code}" http://web/nope', '404'],
  ['-s -d a=1 -d b=2 -H "X-Test: yes" http://web/echo', 'POST application/x-www-form-urlencoded a=1&b=2|yes|'],
  ['-s -X PUT --json "{}" -u me:secret http://web/echo', 'PUT application/json {}||Basic bWU6c2VjcmV0'],
  ['-s --resolve shop.example:80:10.96.0.20 shop.example', 'home\n'],
  ['-s -d @- web/echo < /tmp/a.txt', 'POST application/x-www-form-urlencoded abc||'],
  ['--help | grep tls-max', '  --tls-max VALUE\n'],
  ['-o 2>&1 | grep option', 'curl: option -o: requires parameter\n'],
  ['-s web', 'home\n'],
  ['-s -4 web', 'home\n'],
  ['-s -T /tmp/a.txt http://web/echo', 'PUT  abc||'],
  ['-s -o /dev/null -w "%{size_upload} %{scheme}" -T /tmp/a.txt http://web/echo', '3 http'],
])('curl %s prints the answer', (options, expected) => {
  expect(run(`curl ${options}`)).toMatchObject({ stdout: expected, stderr: '', exitCode: 0 });
});

test.each([
  ['http://nowhere', 6, 'Could not resolve host: nowhere'],
  ['http://gone', 7, 'Failed to connect to gone port 80 after 0 ms: Could not connect to server'],
  ['-f http://web/nope', 22, 'The requested URL returned error: 404'],
  ['http://slow', 28, 'Failed to connect to slow port 80 after 0 ms: Could not connect to server'],
  ['https://web:80', 35, 'TLS connect error: error:0A00010B:SSL routines::wrong version number'],
  ['http://', 3, 'URL rejected: No host part in the URL'],
])('curl %s fails with exit code %i', (options, exitCode, message) => {
  expect(run(`curl -sS ${options}`)).toMatchObject({
    stdout: '',
    stderr: `curl: (${exitCode}) ${message}\n`,
    exitCode,
  });
});

test('shows the conversation with -v, and the head with -i and -I', () => {
  expect(
    run('curl -sv http://web/json')
      .stderr.replace(/Date: .*/, 'Date: DATE')
      .replaceAll('\r', ''),
  ).toBe(`* Host web:80 was resolved.
* IPv6: (none)
* IPv4: 10.96.0.20
*   Trying 10.96.0.20:80...
* Connected to web (10.96.0.20) port 80
* using HTTP/1.x
> GET /json HTTP/1.1
> Host: web
> User-Agent: curl/8.14.1
> Accept: */*
>${' '}
* Request completely sent off
< HTTP/1.1 200 OK
< Server: nginx/1.29.3
< Date: DATE
< Content-Type: application/json
< Content-Length: 8
< Connection: keep-alive
<${' '}
{ [8 bytes data]
* Connection #0 to host web left intact
`);
  expect(run('curl -si http://web/json').stdout).toMatch(/^HTTP\/1\.1 200 OK\r\n.*\r\n\r\n\{"a": 1\}$/s);
  expect(run('curl -sI http://web/json').stdout).toMatch(/^HTTP\/1\.1 200 OK\r\n.*\r\n\r\n$/s);
});

test('repeats a request that failed for the moment', () => {
  const { stderr, durationMs } = run('curl -f --retry 2 http://web/busy');
  expect(stderr).toBe(
    'Warning: Problem: HTTP error. Will retry in 1 second. 2 retries left.\n' +
      'Warning: Problem: HTTP error. Will retry in 2 seconds. 1 retry left.\n' +
      'curl: (22) The requested URL returned error: 503\n',
  );
  expect(durationMs).toBeGreaterThan(3000);
});

test('curl -v says why it could not connect', () => {
  expect(run('curl -sv http://gone').stderr).toContain(
    '* connect to 10.96.0.30 port 80 failed: Connection refused\n* Failed to connect to gone',
  );
});

test('sends a form with texts and files', () => {
  const { stdout } = run('curl -s -F name=me -F "file=@/tmp/a.txt" http://web/echo');
  const [, boundary = ''] = /boundary=(-{24}\w{22}) /.exec(stdout) ?? [];
  const parts = [
    'Content-Disposition: form-data; name="name"\r\n\r\nme',
    'Content-Disposition: form-data; name="file"; filename="a.txt"\r\nContent-Type: text/plain\r\n\r\nabc',
  ];
  expect(stdout).toBe(
    `POST multipart/form-data; boundary=${boundary} ${parts.map((part) => `--${boundary}\r\n${part}\r\n`).join('')}--${boundary}--\r\n||`,
  );
});

test('uses its connection again after a redirect', () => {
  const { stderr } = run('curl -svL http://web/old');
  expect(stderr).toContain(
    "* Issue another request to this URL: 'http://web/json'\n* Re-using existing http: connection with host web\n> GET /json",
  );
});

test('connects with a port that speaks another protocol', () => {
  expect(
    run('redis-server & sleep 0.1; (echo PING; sleep 0.1; echo QUIT) | curl -s telnet://localhost:6379').stdout,
  ).toBe('+PONG\r\n+OK\r\n');
});
