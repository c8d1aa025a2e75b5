// Tests the functions on IP addresses, ranges and URLs.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('addresses', () => {
  const table = `
    ['255.0.0.0', '::', '1:2:3:4:5:6:7:8', '', '1.2.3.256', '::ffff:1.2.3.4', 'fe80::1%eth0'].map(s, isIP(s)) => [true, true, true, false, false, false, false]
    [ip('10.0.0.1').family(), ip('::1').family()] => [4, 6]
    string(ip('2001:DB8:0:0::1')) => "2001:db8::1"
    [ip('::1') == ip('0::1'), ip('::1') == ip('::2')] => [true, false]
    ['10.0.0.1', '::1', '0::1'].map(s, ip.isCanonical(s)) => [true, true, false]
    ip.isCanonical('x') => error: IP Address "x" parse error during conversion from string: ParseAddr("x"): unable to parse IP
    ip('::1.2.3.4').family() => 6
    ip('::1.2.3.04') => error: IP Address "::1.2.3.04" parse error during conversion from string: ParseAddr("::1.2.3.04"): IPv4 field has octet with leading zero
    ip('fe80::1%eth0') => error: IP address "fe80::1%eth0" with zone value is not allowed
    ip('::ffff:1.2.3.4') => error: IPv4-mapped IPv6 address "::ffff:1.2.3.4" is not allowed`;
  testLines(table, valueOf);
});

describe('ranges', () => {
  const table = `
    ['10.0.0.0/0', '10.0.0.1/32', '::/128', '10.0.0.0/33', '::/129', '10.0.0.0'].map(s, isCIDR(s)) => [true, true, true, false, false, false]
    [cidr('10.1.2.3/8')].map(c, [string(c), string(c.ip()), string(c.prefixLength())]) => [["10.1.2.3/8", "10.1.2.3", "8"]]
    ['10.255.2.3/12', '10.1.2.3/0', '10.1.2.3/32', 'fd00:ffff::1/20'].map(s, string(cidr(s).masked())) => ["10.240.0.0/12", "0.0.0.0/0", "10.1.2.3/32", "fd00:f000::/20"]
    ['10.0.0.0/8', '10.0.0.0/9', '10.0.0.1/8'].map(s, cidr(s) == cidr('10.0.0.0/8')) => [true, false, false]
    ['9.255.255.255', '10.0.0.0', '10.127.255.255', '10.128.0.0', '::1'].map(s, cidr('10.0.0.0/9').containsIP(s)) => [false, true, true, false, false]
    cidr('fd00::/8').containsIP(ip('fdff::1')) => true
    cidr('10.0.0.0/8').containsIP('x') => error: no such overload
    ['10.0.0.0/7', '10.0.0.0/8', '10.1.0.0/16', '11.0.0.0/16'].map(s, cidr('10.0.0.0/8').containsCIDR(s)) => [false, true, true, false]
    cidr('::/0').containsCIDR(cidr('10.0.0.0/8')) => false
    cidr('::ffff:1.2.3.4/120') => error: network address parse error during conversion from string: IPv4-mapped IPv6 address "::ffff:1.2.3.4/120" is not allowed`;
  testLines(table, valueOf);
});

describe('URLs', () => {
  const table = String.raw`
    ['https://a.test', '/a', 'a.test', 'a/b', ''].map(s, isURL(s)) => [true, true, false, false, false]
    [url('/a') == url('/a'), url('/a') == url('/b')] => [true, false]
    url('/?a=1&&b=x+y%21&a=2=3&c&d=1;e=2').getQuery() => {"a": ["1", "2=3"], "b": ["x y!"], "c": [""]}
    url('/').getQuery() => {}
    url('') => error: URL parse error during conversion from string: parse "": empty url
    url('a/b') => error: URL parse error during conversion from string: parse "a/b": invalid URI for request
    url('://a') => error: URL parse error during conversion from string: parse "://a": missing protocol scheme
    url('/a\n') => error: URL parse error during conversion from string: parse "/a\n": net/url: invalid control character in URL
    isURL('/a\x7f') => false
    url('/a%zzz') => error: URL parse error during conversion from string: parse "/a%zzz": invalid URL escape "%zz"
    url('http://a b/') => error: URL parse error during conversion from string: parse "http://a b/": invalid character " " in host name
    url('http://a:x/') => error: URL parse error during conversion from string: parse "http://a:x/": invalid port ":x" after host`;
  testLines(table, valueOf);
});

test.each([
  ['0.0.0.0', 'Unspecified'],
  ['0.0.0.1', 'GlobalUnicast'],
  ['::', 'Unspecified'],
  ['127.1.2.3', 'Loopback'],
  ['::1', 'Loopback'],
  ['224.0.0.9', 'LinkLocalMulticast'],
  ['ff12::1', 'LinkLocalMulticast'],
  ['224.0.1.9', ''],
  ['224.1.0.9', ''],
  ['225.0.0.9', ''],
  ['ff05::1', ''],
  ['255.255.255.255', ''],
  ['169.254.1.1', 'LinkLocalUnicast'],
  ['fe80::1', 'LinkLocalUnicast'],
  ['192.168.0.1', 'GlobalUnicast'],
  ['2002::1', 'GlobalUnicast'],
])('classifies %s as "%s"', (address, expected) => {
  const classes = ['Unspecified', 'Loopback', 'LinkLocalMulticast', 'LinkLocalUnicast', 'GlobalUnicast'];
  expect(classes.filter((name) => valueOf(`ip('${address}').is${name}()`) === 'true').join()).toBe(expected);
});

test.each([
  ['1.2.3', 'IPv4 address too short'],
  ['1.2.3.4.5', 'IPv4 address too long'],
  ['1.2.3.256', 'IPv4 field has value >255'],
  ['1.02.3.4', 'IPv4 field has octet with leading zero'],
  ['1.2.x.4', 'unexpected character (at "x.4")'],
  ['1::x', 'each colon-separated field must have at least one digit (at "x")'],
  ['1:::2', 'each colon-separated field must have at least one digit (at ":2")'],
  ['1::2::3', 'multiple :: in address (at ":3")'],
  ['1:2:3:4:5:6:7:8:9', 'trailing garbage after address (at "9")'],
  ['1:2:', 'colon must be followed by more characters (at ":")'],
  ['1234:2', 'address string too short'],
])("rejects the address %s with Go's message", (text, why) => {
  expect(valueOf(`ip('${text}')`)).toBe(
    `error: IP Address "${text}" parse error during conversion from string: ParseAddr("${text}"): ${why}`,
  );
});

test.each([
  ['10.0.0.0', "no '/'"],
  ['/8', 'ParseAddr(""): unable to parse IP'],
  ['10.0.0.0/08', 'bad bits after slash: "08"'],
  ['10.0.0.0/33', 'prefix length out of range'],
  ['fe80::%a/64', 'IPv6 zones cannot be present in a prefix'],
])("rejects the range %s with Go's message", (text, why) => {
  const expected = `error: ${'network address parse error during conversion from string: '.repeat(2)}netip.ParsePrefix("${text}"): ${why}`;
  expect([valueOf(`cidr('${text}')`), valueOf(`cidr('::/0').containsCIDR('${text}')`)]).toEqual([expected, expected]);
});

test.each([
  ['HTTPS://ann:pw@a.test:8443/é/a?q#f', ['https', 'a.test:8443', 'a.test', '8443', '/%C3%A9/a']],
  ['http://[::1]:80', ['http', '[::1]:80', '::1', '80', '']],
  ['http://[::1]/', ['http', '[::1]', '::1', '', '/']],
  ['file:///a', ['file', '', '', '', '/a']],
  ['mailto:ann@a.test', ['mailto', '', '', '', '']],
  ['/a b', ['', '', '', '', '/a%20b']],
])('splits the URL %s', (text, expected) => {
  const parts = ['Scheme', 'Host', 'Hostname', 'Port', 'EscapedPath'].map((part) => `url('${text}').get${part}()`);
  expect(JSON.parse(valueOf(`[${parts.join()}]`))).toEqual(expected);
});
