// Tests the subcommands of agnhost in one container. components/node/images/test-images.slow.test.ts has those that
// need a cluster.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';
import { agnhost } from './agnhost.ts';

function shell(script: string): string {
  const files = {
    '/etc/resolv.conf': 'search a.test b.test\nnameserver 10.0.0.1\n',
    '/etc/hosts': '127.0.0.1 localhost\n',
  };
  const start = 'exec 2>&1; start() { agnhost "$@" >>log 2>&1 & sleep 0.1; }';
  return runCommand(['sh', '-c', `${start}; ${script}`], { tools: [agnhost], files, folder: '/tmp' }).stdout;
}

test.each([
  ['rejects an unknown flag', 'agnhost netexec --port=1; echo $?', 'Error: unknown flag: --port\n1\n'],
  [
    'rejects a wrong number',
    'agnhost netexec --http-port=x 2>&1 | cut -d: -f2',
    ' invalid argument "x" for "--http-port" flag\n',
  ],
  [
    'prints how names resolve',
    'agnhost dns-suffix; agnhost dns-server-list; agnhost etc-hosts',
    'a.test,b.test\n10.0.0.1\n127.0.0.1 localhost\n\n',
  ],
  [
    'creates a file before it prints its mode',
    'agnhost mounttest --file_perm=f --new_file_0666=f',
    'content of file "f": mount-tester new file\n\nperms of file "f": -rw-rw-rw-\n',
  ],
  [
    'prints special bits and owners',
    'mkdir d; chown 5:6 d; chmod 3750 d; agnhost mounttest --file_mode=d --file_owner=d',
    'mode of file "d": dgtrwxr-x---\nowner UID of "d": 5\nowner GID of "d": 6\n',
  ],
  ['fails for a missing file', 'agnhost mounttest --file_content=f >log; echo $?', '1\n'],
  [
    'reads a file again',
    'start mounttest --file_content_in_loop=f --retry_time=4; printf a >f; wait $! && cat log',
    'Error reading file f: open f: no such file or directory, retrying\ncontent of file "f": a\n',
  ],
  [
    'spreads numbered lines over a time',
    "agnhost logs-generator -t 2 -d 6s 2>&1 | awk '{print substr($2,7,2), $5}'",
    '00 0\n03 1\n',
  ],
  ['logs requests', "start netexec; curl -s 'localhost:8080/echo?msg=a'; grep -o 'GET.*' log", 'aGET /echo?msg=a\n'],
  [
    'serves during a delayed shutdown',
    'start netexec --delay-shutdown=5; kill $!; sleep 4; curl -s localhost:8080/readyz; sleep 2; curl -s localhost:8080; echo " $?"',
    'shutting down 7\n',
  ],
  ['exits with a requested code', "start netexec; curl -s 'localhost:8080/exit?code=3'; wait $!; echo $?", '3\n'],
  ['lists a folder', 'start test-webserver; curl -sL localhost/tmp | grep href', '<a href="log">log</a>\n'],
  [
    'serves HTML over TLS',
    "SERVE_TLS_PORT_443='<b>a</b>' start porter; curl -sk -w ' %{content_type}' https://localhost",
    '<b>a</b> text/html; charset=utf-8',
  ],
  [
    'names the method',
    'SERVE_PORT_80=a start porter --json-response; curl -s -XPUT localhost',
    '{"Method":"PUT","Body":"a"}',
  ],
  ['serves its name over UDP', 'start serve-hostname --http=false --udp; echo a | nc -u -w1 localhost 9376', 'test'],
  [
    'counts callers',
    `start nettest; curl -so out -d '{"Source":"a"}' localhost:8080/write; curl -s localhost:8080/read | jq -c .Received`,
    '{"a":1}\n',
  ],
  [
    'needs the certificate of a webhook',
    "agnhost webhook --tls-cert-file=c 2>&1 | cut -d']' -f2",
    ' open c: no such file or directory\n',
  ],
])('agnhost %s', (_, script, expected) => {
  expect(shell(script)).toBe(expected);
});

function review(subcommand: string, path: string, request: object): unknown {
  const body = JSON.stringify({ request: { uid: 'u', ...request } });
  const start = `start ${subcommand} --tls-cert-file=/localhost.crt --tls-private-key-file=/localhost.key`;
  const text = shell(`${start}; curl -sk --json '${body}' https://localhost${path} | jq .response`);
  return JSON.parse(text, (key, value: unknown) =>
    key === 'patch' ? (JSON.parse(atob(String(value))) as unknown) : value,
  );
}

const marked = (value: string): object => ({ 'webhook-e2e-test': value });

test.each([
  ['/always-deny', {}, { uid: 'u', allowed: false }],
  ['/pods', { object: {} }, { allowed: true }],
  [
    '/pods',
    { object: { metadata: { labels: marked('webhook-disallow') } } },
    { status: { message: 'the pod contains unwanted label;' } },
  ],
  ['/pods/attach', { name: 'web', object: { stdin: true } }, { allowed: false }],
  ['/configmaps', { operation: 'UPDATE', oldObject: { data: marked('webhook-nondeletable') } }, { allowed: true }],
  ['/configmaps', { operation: 'DELETE', oldObject: { data: marked('webhook-nondeletable') } }, { allowed: false }],
  [
    '/add-label',
    { object: { metadata: { labels: { a: 'b' } } } },
    { patch: [{ value: { a: 'b', 'added-label': 'yes' } }] },
  ],
  [
    '/mutating-configmaps',
    { object: { data: { 'mutation-stage-1': 'yes' } } },
    { patch: [{ path: '/data/mutation-stage-2' }] },
  ],
  ['/mutating-pods', { object: {} }, { patch: [{ path: '/spec/initContainers' }] }],
])('the webhook at %s judges %j', (path, request, response) => {
  expect(review('webhook', path, request)).toMatchObject(response);
});

test('the conversion webhook converts in both directions, and reports a value that it cannot split', () => {
  const convert = (object: object, desiredAPIVersion: string): unknown =>
    review('crd-conversion-webhook', '/crdconvert', { desiredAPIVersion, objects: [object] });
  const first = { apiVersion: 'a.test/v1', hostPort: 'db:5' };
  const second = { apiVersion: 'a.test/v2', host: 'db', port: '5' };
  expect(convert(first, second.apiVersion)).toHaveProperty('convertedObjects', [second]);
  expect(convert(second, first.apiVersion)).toHaveProperty('convertedObjects', [first]);
  expect(convert({ ...first, hostPort: 'db' }, second.apiVersion)).toHaveProperty('result.status', 'Failure');
});
