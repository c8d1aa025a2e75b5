// Tests gunzip on the optional parts of a gzip header, and on damaged files.
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';

const plain = gzipSync('text\n').toString('latin1');

/** RFC 1952: the fourth byte says which parts follow the ten bytes of the header. */
const withParts = (flags: number, parts: string): string =>
  plain.slice(0, 3) + String.fromCharCode(flags) + plain.slice(4, 10) + parts + plain.slice(10);

const changedAt = (at: number): string => `${plain.slice(0, at)}\x7f${plain.slice(at + 1)}`;

test.each([
  ['a name', withParts(8, 'name\0')],
  ['an empty name', withParts(8, '\0')],
  ['a comment', withParts(16, 'comment\0')],
  ['an extra field of more than 255 bytes', withParts(4, `\x03\x01${'x'.repeat(259)}`)],
  ['an extra field, a name and a comment', withParts(4 + 8 + 16, '\x01\0\0name\0comment\0')],
  ['zeros after its end', `${plain}\0\0\0`],
])('gunzip reads a file with %s', (_, stdin) => {
  expect(runCommand(['gunzip'], { stdin })).toMatchObject({ stdout: 'text\n', stderr: '', exitCode: 0 });
});

test.each([
  ['a name without an end', withParts(8, 'name').slice(0, 14), 'unexpected end of file'],
  ['a cut trailer', plain.slice(0, -1), 'unexpected end of file'],
  ['a wrong checksum', changedAt(plain.length - 8), 'crc error'],
  ['a wrong length', changedAt(plain.length - 4), 'incorrect length'],
  ['no bytes', '', 'invalid magic'],
])('gunzip rejects a file with %s', (_, stdin, message) => {
  expect(runCommand(['gunzip', '-t'], { stdin })).toMatchObject({
    stdout: '',
    stderr: `gunzip: ${message}\n`,
    exitCode: 1,
  });
});
