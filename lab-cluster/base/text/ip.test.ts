// Checks the parsing, printing and classes of IP addresses and ranges.
import { isIPv6 } from 'node:net';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type Cidr,
  cidrContains,
  type Ip,
  isGlobalUnicast,
  isIpv4,
  isLinkLocalMulticast,
  isLinkLocalUnicast,
  isLoopback,
  isSameIp,
  isUnspecified,
  parseCidr,
  parseIp,
  parseIpv4,
  printCidr,
  printIp,
} from './ip.ts';

const ip = (text: string): Ip => parseIp(text) as Ip;
const cidr = (text: string): Cidr => parseCidr(text) as Cidr;

describe('addresses', () => {
  test.each([
    ['10.0.0.11', 4, '10.0.0.11'],
    ['255.255.255.255', 4, '255.255.255.255'],
    ['010.001.0.0009', 4, '10.1.0.9'],
    ['::ffff:10.1.2.3', 4, '10.1.2.3'],
    ['::FFFF:a01:203', 4, '10.1.2.3'],
    ['::10.1.2.3', 6, '::a01:203'],
    ['1:2:3:4:5:6:10.1.2.3', 6, '1:2:3:4:5:6:a01:203'],
    ['::', 6, '::'],
    ['0:0:0:0:0:0:0:1', 6, '::1'],
    ['FD00:0000::', 6, 'fd00::'],
    ['1:2:3::5:6:7:8', 6, '1:2:3:0:5:6:7:8'],
    ['1:0:0:4:5:0:0:8', 6, '1::4:5:0:0:8'],
    ['1:0:0:4:0:0:0:8', 6, '1:0:0:4::8'],
  ])('%s has the family %d and is printed as %s', (text, family, printed) => {
    expect([ip(text).family, printIp(ip(text))]).toEqual([family, printed]);
  });

  const wrong4 = [
    '',
    '1.2.3',
    '1.2.3.4.5',
    '1.2.3.256',
    '1..3.4',
    ' 1.2.3.4',
    '1.2.3.4\n',
    '0x1.2.3.4',
    '1e1.2.3.4',
    '1.2.3.-4',
  ];
  const wrong6 = [
    ':',
    ':::',
    '1::2::3',
    '1:2:3:4:5:6:7',
    '1:2:3:4:5:6:7:8:9',
    '1:2:3:4::5:6:7:8',
    '12345::',
    'g::',
    '::1:',
    'fe80::1%eth0',
  ];
  test.each([...wrong4, ...wrong6, '::1.2.3', '1.2.3.4::', '1:1.2.3.4::1', '::1.2.3.4:1'])(
    '%j is no address',
    (text) => {
      expect([parseIp(text), isIpv4(text)]).toEqual([undefined, false]);
    },
  );

  test('only the form with dots counts as IPv4', () => {
    expect([parseIpv4('10.20.30.40'), isIpv4('10.20.30.40'), isIpv4('::ffff:10.20.30.40')]).toEqual([
      [10, 20, 30, 40],
      true,
      false,
    ]);
  });

  test('any IPv6 address is printed as in a URL, and read back', async () => {
    const groups = fc.array(fc.constantFrom('0', '0', '1', 'ab0', 'fffe'), { minLength: 8, maxLength: 8 });
    const agrees = fc.property(groups, (parts) => {
      const text = parts.join(':');
      const printed = printIp(ip(text));
      expect([`[${printed}]`, isIPv6(printed), ip(printed)]).toEqual([
        new URL(`ws://[${text}]`).hostname,
        true,
        ip(text),
      ]);
    });
    await fc.assert(agrees, { seed: 1 });
  });

  test.each([
    ['10.0.0.1', '::ffff:10.0.0.1', true],
    ['10.0.0.1', '10.0.0.2', false],
    ['10.0.0.1', 'a00:1::', false],
  ])('%s and %s are the same: %s', (one, other, isSame) => {
    expect(isSameIp(ip(one), ip(other))).toBe(isSame);
  });

  const classes = { isUnspecified, isLoopback, isLinkLocalUnicast, isLinkLocalMulticast, isGlobalUnicast };
  test.each([
    ['isUnspecified', ['0.0.0.0', '::']],
    ['isLoopback', ['127.0.0.1', '127.255.0.0', '::1']],
    ['isLinkLocalUnicast', ['169.254.1.1', 'fe80::1', 'febf::']],
    ['isLinkLocalMulticast', ['224.0.0.251', 'ff02::1', 'ff12::1']],
    [
      'isGlobalUnicast',
      ['0.0.0.1', '10.0.0.1', '169.253.0.1', '168.254.0.1', '223.0.0.1', '240.0.0.1', '255.255.255.254'],
    ],
    ['isGlobalUnicast', ['::2', '1::1', '7f00::', 'fd80::', 'fe02::', 'fec0::', 'e000::']],
    ['', ['224.0.1.1', '224.1.0.1', '239.0.0.1', '255.255.255.255', 'ff05::1', 'ff80::']],
  ])('exactly the class %j holds for %j', (name, addresses) => {
    const classesOf = (text: string): string =>
      Object.entries(classes)
        .flatMap(([each, holds]) => (holds(ip(text)) ? [each] : []))
        .join();
    expect(addresses.map(classesOf)).toEqual(addresses.map(() => name));
  });
});

describe('ranges', () => {
  test.each([
    ['10.244.1.7/24', '10.244.1.0/24'],
    ['10.255.1.7/12', '10.240.0.0/12'],
    ['10.244.1.7/32', '10.244.1.7/32'],
    ['10.244.1.7/0', '0.0.0.0/0'],
    ['10.0.0.0/08', '10.0.0.0/8'],
    ['fd00:ffff::1/17', 'fd00:8000::/17'],
    ['fd00::1/128', 'fd00::1/128'],
  ])('%s is printed as %s', (text, printed) => {
    expect(printCidr(cidr(text))).toBe(printed);
  });

  test.each(['10.0.0.0', '10.0.0.0/', '10.0.0.0/33', '10.0.0.0/-1', '10.0.0.0/8/8', '10.0.0/8', '::/129', '/8'])(
    '%j is no range',
    (text) => {
      expect(parseCidr(text)).toBeUndefined();
    },
  );

  test.each([
    ['10.96.0.0/12', '10.95.255.255', false],
    ['10.96.0.0/12', '10.96.0.0', true],
    ['10.96.0.9/12', '10.111.255.255', true],
    ['10.96.0.0/12', '10.112.0.0', false],
    ['fd00::/8', 'fdff::1', true],
    ['0.0.0.0/0', '::1', false],
    ['::/0', '10.0.0.1', false],
  ])('%s contains %s: %s', (range, address, contains) => {
    expect(cidrContains(cidr(range), ip(address))).toBe(contains);
  });
});
