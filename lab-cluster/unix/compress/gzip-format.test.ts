// Compares compression with that of Node.
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { compress, decompress } from './gzip-format.ts';
import { LAST_BLOCK, tightBlocks } from './deflate.ts';

const samples: Readonly<Record<string, string>> = {
  nothing: '',
  'a word': 'hello',
  'repeated text': 'the quick brown fox '.repeat(20_000),
  'long runs': `${'a'.repeat(100_000)}b`,
  'all bytes': Array.from({ length: 70_000 }, (_, i) => String.fromCharCode((i * i * 31 + (i >> 3)) & 255)).join(''),
};

function join(parts: Iterable<string>): string {
  return [...parts].join('');
}

describe.each(Object.entries(samples))('%s', (_, content) => {
  test('is compressed so that others can read it', () => {
    expect(gunzipSync(Buffer.from(join(compress(content)), 'latin1')).toString('latin1')).toBe(content);
  });

  test('is compressed in tight parts that others can read, and about as well as by others', () => {
    const packed = join(compress(`{${content}`, [tightBlocks('{'), tightBlocks(content), LAST_BLOCK]));
    expect(gunzipSync(Buffer.from(packed, 'latin1')).toString('latin1')).toBe(`{${content}`);
    expect(packed.length).toBeLessThan(gzipSync(Buffer.from(content, 'latin1'), { level: 9 }).length * 1.1 + 200);
  });

  test.each([0, 1, 9])('is read from data that others compressed at level %i', (level) => {
    expect(join(decompress(gzipSync(Buffer.from(content, 'latin1'), { level }).toString('latin1')))).toBe(content);
  });
});

test('several members are read in a row, wherever each one ends', () => {
  const text = samples['all bytes'] ?? '';
  for (let length = 4000; length < 4200; length++) {
    const member = gzipSync(Buffer.from(text.slice(0, length), 'latin1'), { level: length % 2 }).toString('latin1');
    expect(join(decompress(`${member + member}\0\0`))).toBe(text.slice(0, length).repeat(2));
  }
});

test('damaged data is rejected', () => {
  const data = gzipSync('some text that is compressed').toString('latin1');
  expect(() => join(decompress(`${data.slice(0, 15)}\xff\xff${data.slice(17)}`))).toThrow();
  expect(() => join(decompress(data.slice(0, -9)))).toThrow('unexpected end');
  expect(() => join(decompress('no gzip'))).toThrow('invalid magic');
});
