// Tests the small network tools: what they print, and their exit codes.
import { expect, test } from 'vitest';
import { servers } from '../../servers/registry.ts';
import { runCommand } from '../../testing.ts';
import { runOldNslookup } from './old-nslookup.ts';
import { createTestNetwork, type TestNetworkOptions } from '../../testing-network.ts';

const resolv = 'nameserver 10.96.0.10\nsearch default.svc.cluster.local svc.cluster.local\noptions ndots:5\n';

const options: TestNetworkOptions = {
  names: { 'web.default.svc.cluster.local': '10.96.0.20', 'gone.default.svc.cluster.local': '10.96.0.30' },
  unreachable: { '10.96.0.20': 'ETIMEDOUT', '10.96.0.30': 'ECONNREFUSED', '8.8.8.8': 'ENETUNREACH' },
  records: [
    { name: '20.0.96.10.in-addr.arpa', type: 'PTR', ttl: 30, data: 'web.default.svc.cluster.local.' },
    {
      name: '_http._tcp.web.default.svc.cluster.local',
      type: 'SRV',
      ttl: 30,
      data: '0 100 80 web.default.svc.cluster.local.',
    },
  ],
};

function sh(script: string, network: TestNetworkOptions = options): ReturnType<typeof runCommand> {
  return runCommand(['sh', '-c', script], {
    tools: servers,
    files: { '/etc/resolv.conf': resolv },
    network: createTestNetwork(network),
  });
}

test('nslookup prints what busybox prints, and fails if one of the names does not exist', () => {
  const head = 'Server:\t\t10.96.0.10\nAddress:\t10.96.0.10:53\n\n';
  const found = 'Name:\tweb.default.svc.cluster.local\nAddress: 10.96.0.20\n';
  const nslookup = (name: string): ReturnType<typeof sh> => sh(`rm /usr/bin/dig; nslookup ${name}`);
  expect(nslookup('web.default.svc.cluster.local')).toMatchObject({ stdout: `${head}${found}\n\n`, exitCode: 0 });
  const missing = "** server can't find web.svc.cluster.local: NXDOMAIN\n\n";
  expect(nslookup('web')).toMatchObject({ stdout: `${head}${found}\n${missing}\n${missing}`, exitCode: 1 });
  expect(nslookup('10.96.0.20').stdout).toBe(
    `${head}20.0.96.10.in-addr.arpa\tname = web.default.svc.cluster.local\n\n`,
  );
  const silent = { stdout: ';; connection timed out; no servers could be reached\n\n', exitCode: 1 };
  expect(sh('rm /usr/bin/dig; nslookup web', { dns: 'down' })).toMatchObject(silent);
});

test('nslookup of BIND uses the search list for every name', () => {
  const head = 'Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\n';
  expect(sh('nslookup web.default')).toMatchObject({
    stdout: `${head}Name:\tweb.default.svc.cluster.local\nAddress: 10.96.0.20\n\n`,
    exitCode: 0,
  });
  expect(sh('nslookup nope')).toMatchObject({ stdout: `${head}** server can't find nope: NXDOMAIN\n\n`, exitCode: 1 });
  expect(sh('nslookup 10.96.0.20').stdout).toBe('20.0.96.10.in-addr.arpa\tname = web.default.svc.cluster.local.\n\n');
});

test('nslookup of an old busybox shows the names of the addresses', () => {
  const run = { names: ['old-nslookup'], run: runOldNslookup };
  const network = createTestNetwork(options);
  const ask = (name: string): ReturnType<typeof sh> =>
    runCommand(['old-nslookup', name], { tools: [run], files: { '/etc/resolv.conf': resolv }, network });
  const head = 'Server:    10.96.0.10\nAddress 1: 10.96.0.10\n\n';
  expect(ask('web.default').stdout).toBe(
    `${head}Name:      web.default\nAddress 1: 10.96.0.20 web.default.svc.cluster.local\n`,
  );
  expect(ask('nope')).toMatchObject({ stdout: head, stderr: "nslookup: can't resolve 'nope'\n", exitCode: 1 });
});

test('dig and host answer', () => {
  expect(
    sh(
      'dig +short web.default.svc.cluster.local; dig +short +search web; dig +short srv _http._tcp.web.default.svc.cluster.local',
    ).stdout,
  ).toBe('10.96.0.20\n10.96.0.20\n0 100 80 web.default.svc.cluster.local.\n');
  expect(sh('dig web').stdout).toContain('status: NXDOMAIN');
  expect(sh('host web; host 10.96.0.20; host nowhere')).toMatchObject({
    stdout:
      'web.default.svc.cluster.local has address 10.96.0.20\n' +
      '20.0.96.10.in-addr.arpa domain name pointer web.default.svc.cluster.local.\nHost nowhere not found: 3(NXDOMAIN)\n',
    exitCode: 1,
  });
});

test('nc connects two processes, and ends when both have sent everything', () => {
  expect(
    sh('echo hello | nc -l -p 9000 > /tmp/got & sleep 0.1; echo question | nc localhost 9000; wait; cat /tmp/got')
      .stdout,
  ).toBe('hello\nquestion\n');
  expect(
    sh('nc -lk -p 9000 -e cat & sleep 0.1; echo one | nc localhost 9000; echo two | nc localhost 9000; kill $!').stdout,
  ).toBe('one\ntwo\n');
});

test.each([
  ['nc -zv localhost 80', 'localhost (127.0.0.1:80) open\n', 0],
  ['nc -zv localhost 81', 'nc: localhost (127.0.0.1:81): Connection refused\n', 1],
  ['nc -z localhost 81', '', 1],
  ['nc -zv -w 1 web 80', 'nc: web (10.96.0.20:80): Connection timed out\n', 1],
  ['nc nowhere 80', "nc: bad address 'nowhere'\n", 1],
  ['telnet localhost 81', "telnet: can't connect to remote host (127.0.0.1): Connection refused\n", 1],
  ['ping -c 1 nowhere', "ping: bad address 'nowhere'\n", 1],
  ['ping -c 1 8.8.8.8 > /dev/null', 'ping: sendto: Network is unreachable\n', 1],
])('%s reports its result', (command, stderr, exitCode) => {
  expect(sh(`nginx > /dev/null & sleep 0.1; ${command}`)).toMatchObject({ stderr, exitCode });
});

test('a server that handles one request in a loop of nc answers each client', () => {
  const server = 'while true; do printf "HTTP/1.1 200 OK\\r\\n\\r\\nhello\\n" | nc -l -p 8080 > /dev/null; done';
  expect(
    sh(`(${server}) & sleep 0.1; wget -qO- http://localhost:8080; sleep 0.1; wget -qO- http://localhost:8080; kill $!`)
      .stdout,
  ).toBe('hello\nhello\n');
});

test('ping shows times and losses', () => {
  expect(
    sh('ping -c 2 10.244.1.7').stdout.replaceAll(/\b\d\.\d{3}\b(?!\.)/g, 'TIME'),
  ).toBe(`PING 10.244.1.7 (10.244.1.7): 56 data bytes
64 bytes from 10.244.1.7: seq=0 ttl=63 time=TIME ms
64 bytes from 10.244.1.7: seq=1 ttl=63 time=TIME ms

--- 10.244.1.7 ping statistics ---
2 packets transmitted, 2 packets received, 0% packet loss
round-trip min/avg/max = TIME/TIME/TIME ms
`);
  expect(sh('ping -c 2 -W 1 web')).toMatchObject({
    stdout: expect.stringContaining('2 packets transmitted, 0 packets received, 100% packet loss'),
    exitCode: 1,
  });
});

test('netstat and ss list the ports with their programs', () => {
  expect(
    sh('nginx > /dev/null & sleep 0.1; netstat -tlnp; ss -tln').stdout,
  ).toBe(`Active Internet connections (only servers)
Proto Recv-Q Send-Q Local Address           Foreign Address         State       PID/Program name${'    '}
tcp        0      0 0.0.0.0:80              0.0.0.0:*               LISTEN      3/nginx
State  Recv-Q Send-Q     Local Address:Port      Peer Address:Port
LISTEN 0      511                0.0.0.0:80              0.0.0.0:*
`);
});

test('ip and ifconfig show the pod’s address', () => {
  expect(sh('ip addr show eth7')).toMatchObject({ stdout: '', stderr: "ip: can't find device 'eth7'\n", exitCode: 1 });
  expect(sh('ip -4 addr show eth0 | grep inet').stdout).toBe(
    '    inet 10.244.1.5/24 brd 10.244.1.255 scope global eth0\n',
  );
  expect(sh('ip route').stdout).toBe(
    'default via 10.244.1.1 dev eth0\n10.244.1.0/24 dev eth0 scope link  src 10.244.1.5\n',
  );
  expect(sh('ifconfig eth0').stdout).toContain('inet addr:10.244.1.5');
});

test.each([
  ['ping -i x localhost', "ping: invalid number 'x'"],
  ['ping -c 1.5 localhost', "ping: invalid number '1.5'"],
  ['traceroute -w x localhost', "traceroute: invalid number 'x'"],
  ['curl -m x localhost', 'curl: option -m: expected a proper numerical parameter'],
  ['curl --retry many localhost', 'curl: option --retry: expected a proper numerical parameter'],
  ['redis-cli -p x PING', 'Invalid server port.'],
])('%s: %s', (command, message) => {
  expect(sh(command).stderr.split('\n')[0]).toBe(message);
});

test('redis-cli counts an interval that is no number as 0', () => {
  expect(sh('redis-server & sleep 0.1; redis-cli -r 2 -i x PING')).toMatchObject({ stdout: 'PONG\nPONG\n' });
});

test("busybox's httpd serves the files of a folder in the background, and runs scripts", () => {
  const files = {
    '/www/index.html': 'page\n',
    '/www/cgi-bin/hello': '#!/bin/sh\necho "Content-type: text/plain"\necho\necho "hi $QUERY_STRING"\n',
  };
  const script = `chmod +x /www/cgi-bin/hello; busybox httpd -h /www -p 8080 && curl -s localhost:8080
    curl -s 'localhost:8080/cgi-bin/hello?you'; curl -s -o /dev/null -w '%{http_code}' localhost:8080/nope`;
  expect(runCommand(['sh', '-c', script], { files }).stdout).toBe('page\nhi you\n404');
});

test('getent finds hosts, addresses and users, and returns 2 for those that do not exist', () => {
  const line = '10.96.0.20      web.default.svc.cluster.local\n';
  expect(sh('getent hosts web')).toMatchObject({ stdout: line, exitCode: 0 });
  expect(sh('getent hosts 10.96.0.20').stdout).toBe(line);
  expect(sh('getent hosts nope')).toMatchObject({ stdout: '', exitCode: 2 });
  expect(sh('getent passwd root; getent passwd 0').stdout).toMatch(/^(root:x:0:0:.*\n)\1$/);
  expect(sh('getent passwd nope').exitCode).toBe(2);
});
