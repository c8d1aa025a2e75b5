// Tests what the CLI prints for an error that no command has handled.
import { expect, test } from 'vitest';
import { crashText } from './bug-report.ts';

test('quotes the command line, and hides its passwords', () => {
  const text = crashText(
    new Error('wrong'),
    ['run', 'my chart', '--set', 'db.password=abc', '--set=replicas=2'],
    undefined,
  );
  expect(text).toMatch(/command: kubelab run ['"]my chart['"] --set db.password=REDACTED --set=replicas=2$/);
});

test('gives one line for a problem of the computer', () => {
  expect(crashText(new Error('ENOSPC: no space left on device'), ['serve'], undefined)).toBe(
    'error: ENOSPC: no space left on device',
  );
});
