// Tests that only a URL in the header :authority is changed, however the bytes arrive.
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { AuthorityRepair } from './authority.ts';

const frame = (type: number, content: string): string =>
  `\0\0${String.fromCharCode(content.length, type)}\0\0\0\0\x01${content}`;
const connection = (slashes: string): string =>
  'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n' +
  frame(0, '\x41\x08http://a') +
  frame(1, `\x41\x08http:${slashes}a`) +
  frame(1, '\x44\x08http://a') +
  frame(1, `\x82\x01\x09https:${slashes}a`);

test.each([1, 7, 1000])('in pieces of %i bytes', async (size) => {
  const repair = new AuthorityRepair();
  const bytes = Buffer.from(connection('//'), 'latin1');
  for (let at = 0; at < bytes.length; at += size) repair.write(bytes.subarray(at, at + size));
  expect((await buffer(repair.end())).toString('latin1')).toBe(connection('--'));
});
