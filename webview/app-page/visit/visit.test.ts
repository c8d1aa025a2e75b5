// Tests the redirects, cookies, forms and history of a visit.
import { expect, test } from 'vitest';
import type { PacketOrder } from '../../../lab-cluster/index.ts';
import { CookieJar } from './cookie-jar.ts';
import { formRequest } from './form-request.ts';
import type { SendOrder } from './site-client.ts';
import { Visit } from './visit.ts';

/** The site answers `/STATUS?LOCATION` with that redirect. */
async function started() {
  const orders: PacketOrder[] = [];
  const send: SendOrder = async (order) => {
    orders.push(order);
    const { href, pathname, search } = new URL(order.url ?? 'http://shop/');
    const headers = [
      ['Location', search.slice(1)],
      ['Set-Cookie', 'id=1'],
    ] as const;
    const response = {
      status: Number(pathname.slice(1)) || 200,
      reason: '',
      headers,
      body: pathname,
      isComplete: true,
      isTooLarge: false,
    };
    return { url: href, dateMs: 0, walk: undefined, response };
  };
  const request = { headers: [['env', 'canary']] } as const;
  const visit = new Visit(
    send,
    { object: 'ingresses/a/shop', label: '', detail: '', canOpen: true, request },
    () => undefined,
  );
  await visit.go({});
  return { visit, orders };
}

test.each([
  [302, undefined],
  [303, undefined],
  [307, 'a=1'],
])('after the redirect %i of a POST, the body is %s, also at a reload', async (status, body) => {
  const { visit, orders } = await started();
  await visit.go({ url: `http://shop/${status}?/done`, method: 'POST', content: { type: 'text/plain', body: 'a=1' } });
  await visit.reload();
  expect(orders.slice(2).map((order) => [order.url, order.body])).toEqual(Array(2).fill(['http://shop/done', body]));
});

test('another site gets neither the entrance, nor its headers, nor its cookies', async () => {
  const { visit, orders } = await started();
  await visit.goToTyped('shop/302?//other/');
  const sent = orders.slice(1).map(({ entrance, headers = [] }) => [entrance, ...headers.map(([name]) => name)]);
  expect(sent).toEqual([
    ['ingresses/a/shop', 'env', 'Accept', 'Cookie'],
    [undefined, 'Accept'],
  ]);
});

test.each([
  ['/302', 11],
  ['/302?mailto:a', 1],
  ['ftp://shop', 0],
  ['a b', 0],
])('%s gets a message after %i requests', async (text, count) => {
  const { visit, orders } = await started();
  await visit.goToTyped(text);
  expect([visit.page?.content?.kind, orders.length - 1]).toEqual(['message', count]);
});

test('a later address wins over a slower one, and Back sends no request', async () => {
  const { visit, orders } = await started();
  await Promise.all([visit.goToTyped('/302?/302?/slow'), visit.goToTyped('/fast')]);
  expect(visit.page?.content).toEqual({ kind: 'text', text: '/fast' });
  visit.back();
  expect([visit.page?.url, visit.canGoBack, orders.length]).toEqual(['http://shop/', false, 5]);
});

test('a rewind interrupts the request, and marks the earlier pages', async () => {
  const { visit } = await started();
  const going = visit.goToTyped('/next');
  visit.noteOtherHistory();
  await going;
  expect(visit.page?.content).toMatchObject({ title: 'The request was interrupted' });
  visit.back();
  expect(visit.page?.isStale).toBe(true);
});

test.each([
  ['', 'https://a.shop.test/cart/x', true],
  ['', 'https://a.shop.test/carts', false],
  ['Path=/', 'http://a.shop.test:81/', true],
  ['', 'https://b.a.shop.test/cart', false],
  ['Domain=.shop.test', 'https://b.shop.test/cart', true],
  ['Domain=other.test', 'https://other.test/cart', false],
  ['Secure', 'http://a.shop.test/cart', false],
  ['Max-Age=5', 'https://a.shop.test/cart', false],
  ['Expires=Thu, 01 Jan 1970 00:00:01 GMT', 'https://a.shop.test/cart', false],
  ['Max-Age=6; Expires=Thu, 01 Jan 1970 00:00:01 GMT', 'https://a.shop.test/cart', true],
])('after 5 s, a cookie with "%s" goes to %s: %s', (attributes, url, isSent) => {
  const jar = new CookieJar();
  for (const value of ['old', 'new'])
    jar.store(new URL('https://a.shop.test/cart/add'), `id=${value}; ${attributes}`, 0);
  expect(jar.headerFor(new URL(url), 5000)).toBe(isSent ? 'id=new' : '');
});

test('a form replaces the query, or becomes a body in its encoding', async () => {
  const sent = (method: string, encoding = '') =>
    formRequest({ action: '', method, encoding, fields: [['q', 'é &']] }, 'http://shop/a?old');
  expect(sent('')).toEqual({ url: 'http://shop/a?q=%C3%A9+%26' });
  for (const encoding of ['', 'multipart/form-data']) {
    const { type = '', body = '' } = sent('POST', encoding).content ?? {};
    expect([
      ...(await new Response(Buffer.from(body, 'latin1'), { headers: { 'content-type': type } }).formData()),
    ]).toEqual([['q', 'é &']]);
  }
});
