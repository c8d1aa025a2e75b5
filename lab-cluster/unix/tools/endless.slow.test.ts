// Tests that a tool which never ends takes virtual time and passes its output on, so that it cannot stop the
// simulation.
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

const wide = 'x'.repeat(1000);

test.each([
  ['yes', 'y'],
  ['seq 1 1000000000000', '1'],
  [`awk 'BEGIN { for (;;) print "${wide}" }'`, 'x'],
  [`yes ${wide} | awk '{ print }'`, 'x'],
  [`yes ${wide} | sed p`, 'x'],
  [`yes ${wide} | cat -E`, 'x'],
  [`yes ${wide} | tr x y | grep y | cut -c1-900 | tee`, 'y'],
  [`echo 'while (1) "${wide}"' | bc`, 'x'],
  [`jq -nr '"${wide}" | repeat(.)'`, 'x'],
])('endless output %# ends when its reader ends', (command, first) => {
  expect(runCommand(['sh', '-c', `${command} | head -c 1`])).toMatchObject({ stdout: first, stderr: '', exitCode: 0 });
});

test.each([
  `awk 'BEGIN { while (1) ; }'`,
  `sed ':a;ba' /etc/passwd`,
  'bc',
  `bash -c 'for ((;;)); do ((1)); done'`,
  `bash -c 'while ((1)); do ((1)); done'`,
  'factor 9007199254740881',
  'md5sum /dev/zero',
])('timeout can end %s', (command) => {
  expect(runCommand(['sh', '-c', `exec timeout 0.002 ${command}`], { stdin: 'while (1) {}\n' }).exitCode).toBe(143);
});
