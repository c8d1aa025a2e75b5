// Tests arithmetic of bash, which the installed busybox cannot confirm.
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

test('with `set -u`, an arithmetic assignment may create a variable, but other uses of an unset one fail', () => {
  const { stdout, stderr } = runCommand([
    'bash',
    '-uc',
    'for ((i = 0; i < 3; i++)); do echo $i; done; ((j = 4)); echo $j; ((k += 1))',
  ]);
  expect(stdout).toBe('0\n1\n2\n4\n');
  expect(stderr).toContain('k: unbound variable');
});
