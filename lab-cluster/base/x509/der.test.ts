// Tests DER, PEM and the limits of points and signatures, with values from their standards.
import { expect, test } from 'vitest';
import { inverse, modulo, power } from './big-bytes.ts';
import { type Bytes, elementsOf, implicit, integer, latin, octets, oid, oidText, tagged, time } from './der.ts';
import { pointBytes, pointFrom, publicKeyOf, verify } from './p256.ts';
import { pemBlocks, pemOf } from './pem.ts';

const hex = (bytes: Bytes): string => Buffer.from(bytes).toString('hex');
const zeros = (count: number): Bytes => new Array<number>(count).fill(0);

test.each([
  [127, '047f'],
  [128, '048180'],
  [256, '04820100'],
  [65_536, '0483010000'],
])('%i bytes have the head %s, and are read back', (length, head) => {
  const bytes = octets(zeros(length));
  expect(hex(bytes.slice(0, -length))).toBe(head);
  expect(elementsOf([...bytes, 5, 0])?.map(({ tag, content }) => [tag, content.length])).toEqual([
    [4, length],
    [5, 0],
  ]);
});

test.each([[[4]], [[4, 2, 0]], [[4, 0x80, 0, 0]], [[4, 0x84, 0, 0, 0, 0]], [[4, 0x81]]])(
  '%j is no complete value',
  (bytes) => {
    expect(elementsOf(bytes)).toBeUndefined();
  },
);

test('whole numbers are as short as possible, and never negative', () => {
  expect([[0, 0], [0, 0x7f], [0x80], [1, 0]].map((bytes) => hex(integer(bytes)))).toEqual([
    '020100',
    '02017f',
    '02020080',
    '02020100',
  ]);
});

test('tags, identifiers and times have their standard forms', () => {
  expect([tagged(3, [1]), implicit(2, [1]), oid('1.2.840.113549')].map(hex)).toEqual([
    'a30101',
    '820101',
    '06062a864886f70d',
  ]);
  expect(oidText([0x88, 0x37, 0x81, 0])).toBe('2.999.128');
  expect(time(Date.UTC(2050, 0, 1) - 1000)).toEqual([0x17, 13, ...latin('491231235959Z')]);
  expect(time(Date.UTC(2050, 0, 1))).toEqual([0x18, 15, ...latin('20500101000000Z')]);
});

test.each([
  ['text\n-----BEGIN A-----\r\nAQ==\r\n-----END A-----', ['A 01']],
  ['-----BEGIN A-----\nName: value\n\nAQ==\n-----END A-----\n', ['A 01 with headers']],
  ['-----BEGIN A-----\n-----END A-----\n-----BEGIN A-----\nAg==\n-----END A-----\n', ['A ', 'A 02']],
  ['-----END A-----\n-----BEGIN A-----\nAQ==\n-----END B-----\n', []],
  ['-----BEGIN A-----\n!\n-----END A-----\n-----BEGIN B-----\nAg==\n-----END B-----\n', ['B 02']],
])('%j has the PEM blocks %j', (text, blocks) => {
  expect(
    pemBlocks(text).map(({ type, bytes, hasHeaders }) => `${type} ${hex(bytes)}${hasHeaders ? ' with headers' : ''}`),
  ).toEqual(blocks);
});

test('the lines of PEM have 64 characters', () => {
  expect(
    [48, 49].map((count) =>
      pemOf('A', zeros(count))
        .split('\n')
        .map(({ length }) => length),
    ),
  ).toEqual([
    [17, 64, 15, 0],
    [17, 64, 4, 15, 0],
  ]);
});

test('arithmetic modulo a number gives no negative results', () => {
  expect([modulo(-1n, 7n), modulo(7n, 7n), power(-2n, 5n, 7n), power(3n, 0n, 7n), inverse(3n, 7n)]).toEqual([
    6n,
    0n,
    3n,
    1n,
    5n,
  ]);
});

test('only uncompressed points of the curve are keys, and no part of a signature is 0', () => {
  const point = publicKeyOf(2n);
  const bytes = pointBytes(point);
  expect([bytes.with(0, 2), [...bytes, 0], bytes.with(64, 0)].map(pointFrom)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect([verify([], { r: 0n, s: 1n }, point), verify([], { r: 1n, s: 0n }, point)]).toEqual([false, false]);
});
