// Tests wget, nc and ping of images without busybox: their messages and exit codes.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';
import { createTestNetwork } from '../../testing-network.ts';

const files = { '/etc/resolv.conf': 'nameserver 10.96.0.10\n', '/www/index.html': 'hello\n' };

/** What the script prints, with a web server on port 80, and without dates and times. */
function printed(script: string): string {
  const network = createTestNetwork({
    names: { web: '10.96.0.20', lost: '10.96.0.30' },
    unreachable: { '10.96.0.30': 'ETIMEDOUT' },
  });
  const whole = `exec 2>&1; httpd -h /www; rm /bin/busybox; cd /tmp; ${script}`;
  const { stdout } = runCommand(['sh', '-c', whole], { files, network, toolkit: 'gnu' });
  return stdout.replaceAll(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d/g, 'DATE').replaceAll(/\d\.\d{3}(?=\/| ms)/g, 'T');
}

test('GNU Wget reports each step, and numbers a file whose name is taken', () => {
  expect(printed('wget -q web; wget web; cat index.html.1; wget -nv -O- web')).toBe(
    '--DATE--  http://web/\nResolving web (web)... 10.96.0.20\nConnecting to web (web)|10.96.0.20|:80... connected.\n' +
      "HTTP request sent, awaiting response... 200 OK\nLength: 6 [text/html]\nSaving to: 'index.html.1'\n\n" +
      "DATE (--.-KB/s) - 'index.html.1' saved [6/6]\n\nhello\n" +
      'hello\nDATE URL:http://web/ [6/6] -> "-" [1]\n',
  );
});

test.each([
  ['web/none', 'DATE ERROR 404: Not Found.\n\n8\n'],
  ['--spider web/none', 'Remote file does not exist -- broken link!!!\n\n8\n'],
  ['web:81', 'Connecting to web (web)|10.96.0.20|:81... failed: Connection refused.\n4\n'],
  ['none', "failed: Name or service not known.\nwget: unable to resolve host address 'none'\n4\n"],
  [
    '-t2 -T1 lost',
    '(try: 2)  http://lost/\nConnecting to lost (lost)|10.96.0.30|:80... failed: Connection timed out.\nGiving up.\n\n4\n',
  ],
  ['-O /none/page web', '/none/page: No such file or directory\n3\n'],
])('GNU Wget ends `wget %s` with its message and exit code', (words, end) => {
  expect(printed(`wget ${words}; echo $?`).slice(-end.length)).toBe(end);
});

test('nc of OpenBSD names the service of a port, and reports failures only with -v', () => {
  expect(printed('nc -zv web 80; nc -zv 127.0.0.1 81; nc web 81; echo $?; nc none 80')).toBe(
    'Connection to web (10.96.0.20) 80 port [tcp/http] succeeded!\nnc: connect to 127.0.0.1 port 81 (tcp) failed: Connection refused\n' +
      '1\nnc: getaddrinfo for host "none" port 80: Name or service not known\n',
  );
});

test('ping of iputils counts from 1, and ends with 2 for an unknown name', () => {
  expect(printed('ping -c1 web; ping none; echo $?')).toBe(
    'PING web (10.96.0.20) 56(84) bytes of data.\n64 bytes from 10.96.0.20: icmp_seq=1 ttl=63 time=T ms\n\n' +
      '--- web ping statistics ---\n1 packets transmitted, 1 received, 0% packet loss, time 0ms\nrtt min/avg/max/mdev = T/T/T/T ms\n' +
      'ping: none: Name or service not known\n2\n',
  );
});
