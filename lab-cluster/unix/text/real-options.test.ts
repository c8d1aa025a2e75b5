// Tests that tools tell a real option which they lack from a typing mistake.
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

test.each([
  ['gnu', 'ls --hyperlink', 'ls: kubelab does not simulate the option --hyperlink.'],
  ['gnu', 'ls --hyperlnik', "ls: unrecognized option '--hyperlnik'"],
  ['busybox', 'ls --hyperlink', "ls: unrecognized option '--hyperlink'"],
  ['busybox', 'curl --ntlm', 'curl: kubelab does not simulate the option --ntlm.'],
  ['gnu', 'find -fstype ext4', 'find: kubelab does not simulate the option -fstype.'],
  ['gnu', 'column --table-right 1', 'column: kubelab does not simulate the option --table-right.'],
] as const)('%s: %s fails with the right message', (toolkit, line, message) => {
  const { stderr, exitCode, system } = runCommand(line.split(' '), { toolkit });
  expect(stderr).toContain(message);
  expect(exitCode).not.toBe(0);
  expect(system.unsimulated).toHaveLength(message.includes('kubelab') ? 1 : 0);
});
