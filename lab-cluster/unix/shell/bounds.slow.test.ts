// Tests that no script can stop the simulation or fill its memory.
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

const run = (script: string, shell = 'sh'): ReturnType<typeof runCommand> => runCommand([shell, '-c', script]);

test('a value that grows without end stops the shell', () => {
  expect(run('x=a; while :; do x=$x$x; done')).toMatchObject({ stderr: 'sh: out of memory\n', exitCode: 2 });
  expect(run('x=$(printf %01000000d 0); y=${x//0/$x}')).toMatchObject({ stderr: 'sh: out of memory\n', exitCode: 2 });
  expect(run('printf %1000000s $(seq 200)').exitCode).toBe(2);
});

test('a function that calls itself without end is an error', () => {
  expect(run('f() { f; }; f')).toMatchObject({ stderr: 'sh: too many nested commands (600)\n', exitCode: 2 });
  expect(run('f() { eval f; }; f').exitCode).toBe(2);
  expect(run('echo ". ./f" >/tmp/f; cd /tmp; . ./f').exitCode).toBe(2);
});

test('a pattern with many stars takes little time', () => {
  const script = `x=${'a'.repeat(5000)}; case $x in ${'*a'.repeat(30)}*b) echo yes;; *) echo no;; esac; echo "\${x%%${'*a'.repeat(5)}b}" | wc -c`;
  expect(run(script).stdout).toBe('no\n5001\n');
});

test('an endless loop takes virtual time, and a signal ends it', () => {
  const { exitCode, durationMs } = run('while :; do :; done & sleep 1; kill $!; wait $!');
  expect(exitCode).toBe(143);
  expect(durationMs).toBeLessThan(1100);
});

test.each([
  ['sh', "sh: can't fork: Resource temporarily unavailable\n", 2],
  ['bash', expect.stringContaining('fork: Resource temporarily unavailable\n'), 254],
])('a loop that starts background jobs ends %s with an error', (shell, stderr, exitCode) => {
  expect(run('while true; do sleep 1000 & done', shell)).toMatchObject({ stderr, exitCode });
});
