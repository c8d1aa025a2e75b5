// Tests that the usual ways to write a file report a full disk.
import { expect, test } from 'vitest';
import { servers } from '../servers/registry.ts';
import { runCommand } from '../testing.ts';

test.each([
  'echo text > /dev/full',
  'printf text > /dev/full',
  '/bin/echo text > /dev/full',
  'echo text | tee /dev/full',
  `awk 'BEGIN { print "text" > "/dev/full" }'`,
  'echo text | sed -n "w /dev/full"',
  'curl --version > /dev/full',
])('%s fails, and names the cause', (script) => {
  const { exitCode, stderr } = runCommand(['sh', '-c', script]);
  expect(stderr).toContain('No space left on device');
  expect(exitCode).not.toBe(0);
});

test('a script that deals with the failed write can still succeed', () => {
  expect(runCommand(['sh', '-c', 'echo text > /dev/full || echo lost'])).toMatchObject({
    exitCode: 0,
    stdout: 'lost\n',
  });
});

// The exit codes are those of Python 3.11 and Node 20.
test.each([
  [`python3 -c 'print(1)'`, 120],
  [`python3 -c 'print(1, flush=True)'`, 120],
  [`python3 -uc 'print(1)'`, 1],
  [`python3 -c 'print("x" * 9000)'`, 1],
  [`node -e 'process.stdout.write("x")'`, 1],
  [`node -e 'console.log(1)'`, 0],
])('%s exits with %d if its output goes to a full disk', (command, code) => {
  const { exitCode, stderr } = runCommand(['sh', '-c', `${command} > /dev/full`], { tools: servers });
  expect([exitCode, stderr.includes('No space left on device')]).toEqual([code, code !== 0]);
});
