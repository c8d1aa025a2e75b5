// Tests that links in proxied pages lead through the proxy again.
import { expect, test } from 'vitest';
import { proxiedLink, withProxiedLinks } from './proxy-links.ts';

const place = { host: '192.0.2.5:80', prefix: '/proxy' };

test.each([
  ['/a?b#c', '/proxy/a?b#c'],
  ['http://192.0.2.5:80/a', '/proxy/a'],
  ['//192.0.2.5', '/proxy/'],
  ['/proxying', '/proxy/proxying'],
])('leads %s through the proxy', (link, expected) => {
  expect(proxiedLink(link, place)).toBe(expected);
});

test.each(['', 'a/b', '#c', 'mailto:ann@a.test', 'http://192.0.2.5:81/a', 'https://a.test/', '/proxy', '/proxy/a'])(
  'keeps "%s"',
  (link) => {
    expect(proxiedLink(link, place)).toBe(link);
  },
);

test('changes only the attributes that are links in their element', () => {
  expect(withProxiedLinks(`<A HREF = '/a' title="/b">/c</A><img src="/d"><p href="/e">`, place)).toBe(
    '<A HREF = "/proxy/a" title="/b">/c</A><img src="/proxy/d"><p href="/e">',
  );
});
