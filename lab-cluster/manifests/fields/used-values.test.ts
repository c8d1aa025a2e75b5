// Tests whether a line of a manifest still says what a component has seen.
import { expect, test } from 'vitest';
import { isStoredAs } from './used-values.ts';

test.each([
  ['a respelt quantity', { requests: { cpu: 0.1 } }, { requests: { cpu: '100m' } }, true],
  ['a variable that only looks like the same number', { value: '1.10' }, { value: '1.1' }, false],
  ['a probe without its defaults', { tcpSocket: { port: 80 } }, { tcpSocket: { port: 80 }, periodSeconds: 10 }, true],
  ['a shortened list of arguments', ['a'], ['a', 'b'], false],
  ['mounts to which admission has added one', [{ name: 'a' }], [{ name: 'a' }, { name: 'token' }], true],
])('compares %s', (_, written, stored, isSame) => {
  expect(isStoredAs(written, stored, [])).toBe(isSame);
});
