// Checks the bytes of protobuf's wire format in both directions.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hexOf } from '../text/byte-text.ts';
import { Malformed, readFields, readPacked, type Varint } from './wire-reader.ts';
import { WireWriter } from './wire-writer.ts';

function read(digits: string, name?: string): readonly (readonly [number, string, Varint | string])[] {
  const fields: [number, string, Varint | string][] = [];
  readFields(
    Buffer.from(digits, 'hex'),
    (number, value) => fields.push([number, value.wire, value.wire === 'varint' ? value.value : hexOf(value.bytes)]),
    name,
  );
  return fields;
}

test.each([
  [0, '00'],
  [127, '7f'],
  [128, '8001'],
  [150, '9601'],
  [2 ** 49 - 1, 'ffffffffffff7f'],
  [2n ** 49n, '8080808080808001'],
  [2n ** 63n - 1n, 'ffffffffffffffff7f'],
  [-1n, 'ffffffffffffffffff01'],
  [-(2n ** 63n), '80808080808080808001'],
])('the number %s is the varint %s', (value, digits) => {
  expect(hexOf(new WireWriter().integer(1, value).bytes)).toBe(`08${digits}`);
  expect(read(`08${digits}`)).toEqual([[1, 'varint', value]]);
});

test('any number of 64 bits is read back, in any field', async () => {
  const readsBack = fc.property(
    fc.integer({ min: 1, max: 2 ** 29 - 1 }),
    fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n),
    (field, value) => {
      const fields = read(hexOf(new WireWriter().integer(field, value).bytes));
      expect(fields.map(([number, , found]) => [number, BigInt(found)])).toEqual([[field, value]]);
    },
  );
  await fc.assert(readsBack, { seed: 1 });
});

test.each([
  ['a negative number', new WireWriter().integer(1, -2), '08feffffffffffffffff01'],
  ['a text as UTF-8', new WireWriter().text(2, 'ü'), '1202c3bc'],
  ['each text of a list', new WireWriter().texts(1, ['a', '']), '0a01610a00'],
  ['a flag only if it is set', new WireWriter().flag(1, false).flag(16, true), '800101'],
  ['a double', new WireWriter().double(1, 1.5), '09000000000000f83f'],
  ['a text of bytes as it is', new WireWriter().binary(2, '\xfc'), '1201fc'],
  ['long bytes', new WireWriter().binary(1, new Uint8Array(128)), `0a8001${'00'.repeat(128)}`],
  [
    'nested messages',
    new WireWriter().message(3, new WireWriter().message(1, new WireWriter().integer(1, 5))).integer(4, 1),
    '1a040a0208052001',
  ],
])('the writer encodes %s', (_, writer, digits) => {
  expect([hexOf(writer.bytes), Buffer.from(writer.byteText, 'latin1').toString('hex')]).toEqual([digits, digits]);
});

test('the reader reports fields of all wire types in their order', () => {
  expect(read('1202c3bc' + '0801' + '190102030405060708' + '2501020304' + '1200')).toEqual([
    [2, 'bytes', 'c3bc'],
    [1, 'varint', 1],
    [3, 'fixed64', '0102030405060708'],
    [4, 'fixed32', '01020304'],
    [2, 'bytes', ''],
  ]);
});

test('the reader returns parts of a text of bytes as texts', () => {
  const values: unknown[] = [];
  readFields('\x08\x96\x01\x12\x02\xfc!', (_, value) => values.push(value));
  expect(values).toEqual([
    { wire: 'varint', value: 150 },
    { wire: 'bytes', bytes: '\xfc!' },
  ]);
  expect(() => readPacked('\x96')).toThrow(new Malformed('unexpected EOF'));
});

test('the reader splits a packed list', () => {
  expect([readPacked(Buffer.from('03960100', 'hex')), readPacked(new Uint8Array())]).toEqual([[3, 150, 0], []]);
});

test.each([
  ['08', 'unexpected EOF'],
  ['0880', 'unexpected EOF'],
  ['0a0261', 'unexpected EOF'],
  ['0901020304050607', 'unexpected EOF'],
  ['0d010203', 'unexpected EOF'],
  ['0affffffffffffffffff01', 'unexpected EOF'],
  [`08${'80'.repeat(10)}01`, 'proto: integer overflow'],
  ['0200', 'proto: illegal tag 0 (wire type 2)'],
  ['0e', 'proto: illegal wireType 6'],
])('the reader rejects %s with: %s', (digits, message) => {
  expect(() => read(digits)).toThrow(new Malformed(message));
});

test('an illegal tag is reported with the name of its message', () => {
  expect(() => read('00', 'PutRequest')).toThrow(new Malformed('proto: PutRequest: illegal tag 0 (wire type 0)'));
});
