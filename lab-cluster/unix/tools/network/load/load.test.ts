// Tests the load generators, and curl’s patterns for many URLs.
import { expect, test } from 'vitest';
import { runCommand } from '../../../testing.ts';

const files = { '/www/index.html': 'hello\n' };
const sh = (script: string): ReturnType<typeof runCommand> =>
  runCommand(['sh', '-c', `httpd -h /www; ${script}`], { files });

test('ab counts requests, bytes and unsuccessful answers', () => {
  const { stdout } = sh('ab -n 30 -c 4 http://127.0.0.1/; ab -n 5 http://127.0.0.1/none');
  expect(stdout).toContain(
    'Complete requests:      30\nFailed requests:        0\nHTML transferred:       180 bytes\n',
  );
  expect(stdout).toContain('Complete requests:      5\nFailed requests:        0\nNon-2xx responses:      5\n');
});

test('ab ends at a refused connection, and rejects a URL without a path', () => {
  expect(sh('ab -n 9 http://127.0.0.1:81/')).toMatchObject({
    stderr: 'apr_socket_recv: Connection refused (111)\n',
    exitCode: 111,
  });
  expect(sh('ab http://127.0.0.1')).toMatchObject({ stderr: 'ab: invalid URL\n', exitCode: 22 });
});

test('hey sends at the given rate for the given time', () => {
  const { stdout, durationMs } = sh('hey -z 1m -q 2 -c 3 http://127.0.0.1');
  expect(stdout).toContain('Status code distribution:\n  [200]\t360 responses\n');
  expect(Math.round(durationMs / 1000)).toBe(60);
});

test('hey counts errors, and reports after SIGINT', () => {
  expect(sh('hey -n 4 -c 2 http://127.0.0.1:81').stdout).toContain(
    '  [4]\tGet "http://127.0.0.1:81": dial tcp 127.0.0.1:81: connect: connection refused\n',
  );
  expect(sh('timeout -s INT 9.5 hey -z 1h -q 1 -c 1 http://127.0.0.1').stdout).toContain('[200]\t10 responses');
  expect(sh('hey -z 10 http://127.0.0.1')).toMatchObject({
    stderr: 'hey: invalid value "10" for flag -z: parse error\n',
    exitCode: 2,
  });
});

test('curl sends a request for each URL of a pattern', () => {
  const { stdout } = sh(
    `curl -s -o /dev/null -w '%{url_effective} ' '127.0.0.1/{a,b}?[08-10:2]'; curl -gs -o /dev/null -w '%{url_effective}' '127.0.0.1/[1-2]'`,
  );
  expect(stdout.replaceAll('http://127.0.0.1/', '')).toBe('a?08 a?10 b?08 b?10 [1-2]');
});
