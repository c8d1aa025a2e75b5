// Tests IPv4 addresses and ranges as numbers.
import { expect, test } from 'vitest';
import { formatAddress, isInRange, parseAddress, parseRange } from './address.ts';

test('an address is an unsigned number', () => {
  expect([parseAddress('255.1.2.3'), formatAddress(0xff010203), parseAddress('1.2.3')]).toEqual([
    0xff010203,
    '255.1.2.3',
    undefined,
  ]);
});

test.each<readonly [string, object | undefined]>([
  ['0.0.1.7/24', { first: 256, size: 256 }],
  ['0.0.1.7', { first: 263, size: 1 }],
  ['0.0.1.7/32', { first: 263, size: 1 }],
  ['0.0.1.7/0', { first: 0, size: 2 ** 32 }],
  ...['0.0.1.7/33', '0.0.1.7/-1', '0.0.1.7/', '0.0.1.7/1.5', 'host/8'].map((text) => [text, undefined] as const),
])('the range %s is %j', (text, range) => expect(parseRange(text)).toEqual(range));

test('a range has its first and its last address', () => {
  const addresses = ['10.0.0.255', '10.0.1.0', '10.0.1.255', '10.0.2.0', 'host'];
  expect(addresses.filter((address) => isInRange(address, '10.0.1.0/24'))).toEqual(['10.0.1.0', '10.0.1.255']);
  expect(isInRange('10.0.1.0', 'all')).toBe(false);
});
