// Checks the decoding of chunked bodies, wherever the network splits them.
import { expect, test } from 'vitest';
import { ChunkReader } from './chunk-reader.ts';

function read(...parts: readonly string[]): object {
  const reader = new ChunkReader();
  const content = parts.map((part) => reader.take(part)).join('');
  return { content, hasEnded: reader.hasEnded, isComplete: reader.isComplete, rest: reader.rest };
}

test('a body has the same content wherever it is split, and what follows it is kept', () => {
  const bytes = '1\r\na\r\nB;name=value\r\n0\r\n\r\nsecond\r\n0\r\n\r\nGET /';
  const whole = { content: 'a0\r\n\r\nsecond', hasEnded: true, isComplete: true, rest: 'GET /' };
  for (let at = 0; at <= bytes.length; at++) expect(read(bytes.slice(0, at), bytes.slice(at))).toEqual(whole);
  expect(read(...bytes.split(''))).toEqual(whole);
});

test.each([
  ['', '', false, false],
  ['5\r\nabc', 'abc', false, false],
  ['3\r\nabc\r', 'abc', false, false],
  ['3\r\nabc\r\n0', 'abc', false, false],
  ['3\r\nabc\r\n0\r\n', 'abc', true, false],
  ['3\r\nabc\r\n0\r\n\r', 'abc', true, false],
  ['0\r\n\r\n', '', true, true],
  ['3\r\nabc\r\nxyz\r\n', 'abc', true, false],
  ['-5\r\n\r\n', '', true, true],
])('after %j the content is %j; it has ended: %s, and is complete: %s', (bytes, content, hasEnded, isComplete) => {
  expect(read(bytes)).toEqual({ content, hasEnded, isComplete, rest: '' });
});
