// Tests when stored bytes count as those of a repeated history.
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { isSameValue } from './same-bytes.ts';

const packed = (text: string, level: number): string => gzipSync(text.repeat(50), { level }).toString('latin1');

test.each([
  ['the same content, compressed in two ways', packed('tea', 0), packed('tea', 9), true],
  ['the same in a Secret', btoa(packed('tea', 0)), btoa(packed('tea', 9)), true],
  ['the same in a release of Helm', btoa(btoa(packed('tea', 0))), btoa(btoa(packed('tea', 9))), true],
  ['other compressed content', btoa(packed('tea', 9)), btoa(packed('pea', 9)), false],
  ['plain texts that end alike', 'a long ending', 'one long ending', false],
  ['plain texts that are no base64', '!', '?', false],
])('compares %s', (_name, stored, reached, isSame) => {
  expect(isSameValue(stored, reached)).toBe(isSame);
});
