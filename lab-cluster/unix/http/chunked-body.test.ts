// Checks how the reader of messages takes a chunked body from a connection.
import { expect, test } from 'vitest';
import { contentFile } from '../files/open-regular-file.ts';
import { MessageReader } from './message.ts';

/** `received` arrived with the head, and `later` is still in the connection. A file never makes its reader wait. */
function read(received: string, later: string, maxBytes?: number): object {
  const reader = new MessageReader(contentFile(later), received);
  const { value } = reader.body([['Transfer-Encoding', 'chunked']], { isResponse: true, maxBytes }).next();
  return { result: value, left: reader.received };
}

test('reads to the end of the body, and keeps the next message', () => {
  expect(read('3\r\nab', 'c\r\n1\r\nd\r\n0\r\n\r\nHTTP')).toEqual({
    result: { body: 'abcd', isComplete: true },
    left: 'HTTP',
  });
});

test('returns all content that arrived before the connection ended', () => {
  expect(read('9\r\nab', 'cde')).toEqual({ result: { body: 'abcde', isComplete: false }, left: '' });
});

test('stops reading only when the body exceeds the limit', () => {
  expect(read('3\r\nabc', '\r\n0\r\n\r\n', 3)).toEqual({ result: { body: 'abc', isComplete: true }, left: '' });
  expect(read('3\r\nabc', '\r\n0\r\n\r\n', 2)).toEqual({ result: { body: 'abc', isComplete: false }, left: '' });
});
