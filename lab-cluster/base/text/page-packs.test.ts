// Tests the text in which the single HTML file carries its pack.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromByteArray } from './byte-text.ts';
import { bytesOfPackText, packTextOf } from './page-packs.ts';

test('any bytes come back from a text that cannot end its element, and has no line ends', async () => {
  const property = fc.property(fc.uint8Array({ maxLength: 200, size: 'max' }), (bytes) => {
    const text = fromByteArray(packTextOf(bytes));
    expect(text).not.toMatch(/[\0<\r\n\x7f-\xff]/);
    expect(text.length).toBe(1 + Math.ceil(bytes.length / 6) * 7);
    expect([...bytesOfPackText(text)]).toEqual([...bytes]);
  });
  await fc.assert(property, {
    seed: 1,
    examples: [[new Uint8Array()], [new Uint8Array(13)], [new Uint8Array(12).fill(255)]],
  });
});
