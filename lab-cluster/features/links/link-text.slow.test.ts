// Tests the text of links: what is written is read, and what is damaged or beyond a limit is rejected.
import { expect, test } from 'vitest';
import { linkWith, unreadableLinks } from '../../testing/sessions/bad-links.node.ts';
import { fragmentOf, MAX_LINK_CHARACTERS, readLink } from './link-text.ts';

const link = {
  options: { seed: 7 },
  files: { 'ä b/😀.yaml': 'a: "ü"\r\n' },
  open: 'ä b/😀.yaml',
  commands: ['ls'],
  instantUs: 21_600_000_000,
};
const fragment = fragmentOf(link);

test('writes format 4, and also reads format 3 and the plain JSON of formats 1 and 2', () => {
  expect(fragment).toMatch(/^link=4\.[\w-]+$/);
  expect([linkWith(link), linkWith(link).replace('1.', '2.'), fragment.replace('4.', '3.')].map(readLink)).toEqual([
    link,
    link,
    link,
  ]);
});

test('reads a link in any address, also with line breaks and punctuation from a mail', () => {
  for (const text of [
    fragment,
    `<https://example.com/?embed#${fragment}>.`,
    `vscode://a/open#${fragment.replace('=', '%3D')}`,
    fragment.replace(/.{30}/g, '$&\r\n '),
  ])
    expect(readLink(text)).toEqual(link);
});

test('ignores unknown fields', () => {
  expect(readLink(linkWith({ later: 1 }))).toEqual({ options: {}, files: {}, commands: [] });
});

test('rejects a link that is cut at any place', () => {
  for (let length = 7; length < fragment.length; length++)
    expect(() => readLink(fragment.slice(0, length))).toThrow('incomplete');
});

test('neither reads nor writes a link beyond the limits', () => {
  expect(() => readLink(fragment.padEnd(MAX_LINK_CHARACTERS + 1))).toThrow('more than 4194304 characters');
  expect(() => fragmentOf({ ...link, commands: Array<string>(300).fill('x'.repeat(60_000)) })).toThrow(
    'more than 16 MiB',
  );
});

test.each(unreadableLinks)('rejects a link with %s', (_, text, reason) => {
  expect(() => readLink(text)).toThrow(reason);
});
