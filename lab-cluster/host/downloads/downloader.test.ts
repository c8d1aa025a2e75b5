// Tests the rules and the cache of downloads against a fake resolver and transport.
import { describe, expect, test } from 'vitest';
import { FakeTransport, redirectTo } from '../../testing/downloads/fake-transport.ts';
import { createBrowserTransport } from './browser-transport.ts';
import { cacheText, entryOf, parseCache } from './cache-format.ts';
import { fileStore } from './cache-stores.ts';
import { checkedGet, DOWNLOAD_LIMITS, type Policy } from './checked-get.ts';
import { DownloadCache } from './download-cache.ts';
import { Downloader } from './downloader.ts';
import type { Transport } from './transport.ts';

const url = 'https://a.test/f';
const OTHER = 'https://b.test/f';

function policyOf(transport: Transport, more: Partial<Policy> = {}): Policy {
  return {
    transport,
    objection: async () => undefined,
    privateAddresses: [],
    privateOption: 'FLAG',
    limits: DOWNLOAD_LIMITS,
    ...more,
  };
}

function newCache(megabytes?: number): DownloadCache {
  let saved: string | undefined;
  return new DownloadCache(
    fileStore({ read: async () => saved, write: async (text) => void (saved = text) }),
    megabytes,
  );
}

describe('an address', () => {
  const PRIVATE = `127.0.0.1 127.1 2130706433 0x7f.1 0177.0.0.1 127.0.0.1. ①②⑦.0.0.1 %31%30.0.0.1 0 172.31.0.1 192.168.1.1 169.254.169.254
    100.100.100.200 224.0.0.1 255.255.255.255 [::] [::1] [0:0:0:0:0:0:0:1] [::ffff:10.0.0.1] [::ffff:a00:1] [::10.0.0.1] [::ffff:0:a00:1]
    [64:ff9b::a00:1] [64:ff9b:1::1] [2002:a00:1::] [2001::1] [FE80::1] [fd00::1] [fec0::1] [ff02::1] LOCALHOST. a.localhost wiki a.internal`;
  const refused = [
    ...PRIVATE.split(/\s+/).map((host) => `https://${host}/`),
    'http://b.test/',
    'file:///f',
    'https://me:secret@b.test/',
  ];

  test.each(refused)('%s is refused, also behind a redirect', async (target) => {
    const transport = new FakeTransport({ [url]: redirectTo(target) });
    const refusal = { reason: 'refused', sentence: expect.not.stringContaining('secret') };
    for (const first of [target, url])
      expect(await checkedGet({ url: first }, policyOf(transport))).toMatchObject(refusal);
    expect([transport.lookups, transport.requests.length]).toEqual([['a.test'], 1]);
  });

  test.each([
    ['10.1.2.3', [], false],
    ['fe80::1%eth0', [], false],
    ['10.1.2.3', ['10.1.2.4', 'test', '10.2.0.0/16'], false],
    ['10.1.2.3', ['A.test'], true],
    ['::ffff:10.1.2.3', ['10.1.2.3'], true],
    ['fd00::5', ['fd00::/64'], true],
    ['172.32.0.1', [], true],
    ['2001:db8::1', [], true],
    ['64:ff9b::203.0.113.9', [], true],
  ])('%s of a name, with the exceptions %j, is contacted: %s', async (address, privateAddresses, ok) => {
    const transport = new FakeTransport({ [url]: '' });
    transport.addresses['a.test'] = ['203.0.113.7', address];
    expect(await checkedGet({ url }, policyOf(transport, { privateAddresses }))).toMatchObject({ ok });
    expect(transport.requests.map(({ addresses }) => addresses[1])).toEqual(ok ? [address] : []);
  });

  test('that a proxy has made up is refused with the ranges that would allow it', async () => {
    const transport = new FakeTransport({ [url]: 'file' });
    transport.addresses['a.test'] = ['198.19.0.7', 'fc00::7'];
    const get = (...privateAddresses: string[]) => checkedGet({ url }, policyOf(transport, { privateAddresses }));
    expect(await get()).toMatchObject({
      reason: 'refused',
      sentence: expect.stringContaining('add 198.18.0.0/15 and fc00::/18 there.'),
    });
    expect(await get('198.18.0.0/15', 'fc00::/18')).toMatchObject({ body: 'file' });
  });

  test('that only a proxy can know needs its host named, also behind a redirect', async () => {
    const transport = new FakeTransport({ [url]: redirectTo(OTHER), [OTHER]: 'file' });
    transport.addresses['b.test'] = [];
    const get = (...privateAddresses: string[]) => checkedGet({ url }, policyOf(transport, { privateAddresses }));
    expect(await get('10.0.0.0/8')).toMatchObject({
      sentence: expect.stringContaining('if you trust b.test, add it to FLAG.'),
    });
    expect(await get('b.test')).toMatchObject({ body: 'file' });
    expect(transport.requests.map(({ isNamed }) => isNamed)).toEqual([false, false, true]);
  });

  test('is not resolved without consent, also behind a redirect', async () => {
    const transport = new FakeTransport({ [url]: redirectTo(OTHER) });
    const policy = policyOf(transport, { objection: async ({ host }) => (host === 'a.test' ? undefined : 'No.') });
    for (const first of [OTHER, url])
      expect(await checkedGet({ url: first }, policy)).toEqual({ ok: false, reason: 'off', sentence: 'No.' });
    expect(transport.lookups).toEqual(['a.test']);
  });

  test('of another host never gets the token', async () => {
    const transport = new FakeTransport({ [url]: redirectTo('f2'), [`${url}2`]: redirectTo(OTHER), [OTHER]: '\0\xff' });
    expect(await checkedGet({ url, token: 't' }, policyOf(transport))).toMatchObject({ body: '\0\xff', url: OTHER });
    expect(transport.requests.map(({ headers }) => headers['authorization'])).toEqual([
      'Bearer t',
      'Bearer t',
      undefined,
    ]);
  });
});

describe('the cache', () => {
  const entry = (name: string, body = '') => entryOf({ url: name }, { url: name, status: 200, headers: {}, body });

  test('gives the newest copy after a failure, and says so', async () => {
    const downloader = new Downloader(newCache(), () => false);
    const get = (replies: FakeTransport['replies']) =>
      downloader.download({ url }, policyOf(new FakeTransport(replies)));
    for (const body of ['old', 'new\xff'])
      expect(await get({ [url]: redirectTo(OTHER), [OTHER]: body })).toMatchObject({ body });
    expect(await get({})).toMatchObject({
      url: OTHER,
      body: 'new\xff',
      note: expect.stringMatching(/is gone\. Using the cached copy from 2/),
    });
  });

  test.each([
    [429, {}, 200],
    [503, {}, 200],
    [403, { 'x-ratelimit-remaining': '0' }, 200],
    [403, {}, 403],
    [404, {}, 404],
    [401, {}, 401],
  ])('answers the status %i and the headers %j with %i, and keeps its good copy', async (status, headers, expected) => {
    const downloader = new Downloader(newCache(), () => false);
    const get = (replies: FakeTransport['replies']) =>
      downloader.download({ url }, policyOf(new FakeTransport(replies)));
    expect(await get({ [url]: { status, headers } })).toMatchObject({ status });
    await get({ [url]: 'good' });
    const sentence = `${url} answered with the status ${status}. ${expected === 200 ? 'Using the cached' : 'The cache keeps its'} copy from 2`;
    const note = expected === 403 ? {} : { note: expect.stringContaining(sentence) };
    expect(await get({ [url]: { status, headers } })).toMatchObject({ status: expected, ...note });
    expect(await get({})).toMatchObject({ status: 200, body: 'good' });
  });

  test("takes a registry's files from the cache if the token has come from there", async () => {
    const cache = newCache();
    await cache.add([entry(OTHER, 'expired'), { ...entry(url, 'chart'), hasToken: true }]);
    const downloader = new Downloader(cache, () => false);
    const policy = policyOf(
      new FakeTransport({
        [url]: { status: 401, headers: { 'www-authenticate': 'Bearer' } },
        [OTHER]: { status: 429 },
      }),
    );
    for (const each of [url, OTHER]) await downloader.download({ url: each }, policy);
    expect(await downloader.download({ url, token: 'expired' }, policy)).toMatchObject({ body: 'chart' });
  });

  test('keeps the encoding of a body', async () => {
    const downloader = new Downloader(newCache(), () => true);
    const headers = { 'content-encoding': 'gzip' };
    await downloader.download({ url }, policyOf(new FakeTransport({ [url]: { headers } })));
    expect(await downloader.download({ url }, policyOf(new FakeTransport()))).toMatchObject({ headers });
  });

  test('repeats the challenge of a registry offline, and gives a real registry no old token', async () => {
    const downloader = new Downloader(newCache(), () => true);
    const challenge = { status: 401, headers: { 'www-authenticate': 'Bearer' } };
    const pull = async (name: string, token?: string): Promise<readonly object[]> => {
      const policy = (replies: FakeTransport['replies']): Policy =>
        policyOf(new FakeTransport(token === undefined ? {} : replies));
      return [
        await downloader.download({ url: name }, policy({ [name]: challenge })),
        await downloader.download({ url: OTHER }, policy({ [OTHER]: token ?? '' })),
        await downloader.download({ url: name, token: token ?? 'any' }, policy({ [name]: 'chart' })),
      ];
    };
    await pull(url, 'first');
    expect(await pull(url)).toMatchObject([challenge, { body: 'first' }, { body: 'chart' }]);
    expect(await pull(`${url}2`, 'second')).toMatchObject([challenge, { body: 'second' }, { body: 'chart' }]);
  });

  test('uses an imported file also after another address has asked for a password', async () => {
    const [cache, transport] = [newCache(), new FakeTransport({ [OTHER]: { status: 401 }, [url]: 'real' })];
    await cache.add([entry(url, 'imported')]);
    const downloader = new Downloader(cache, () => true);
    await downloader.download({ url: OTHER }, policyOf(transport));
    expect(await downloader.download({ url }, policyOf(transport))).toMatchObject({ body: 'imported' });
  });

  test('drops its oldest downloads at its limit, and keeps imported files', async () => {
    const [cache, body] = [newCache(0.01), 'x'.repeat(2000)];
    await cache.add([{ ...entry('a', body), isImported: true }]);
    await Promise.all(['b', 'c', 'd'].map((name) => cache.add([entry(name, body)])));
    await expect(cache.add([entry('e', body.repeat(3))])).rejects.toThrow('at most 0.01 MB');
    expect((await cache.entries()).map((each) => each.url)).toEqual(['a', 'c', 'd']);
  });

  test.each([
    [cacheText([entry('a')]).slice(0, -5), 'not complete JSON'],
    ['null', '"format" must be'],
    [cacheText([{ ...entry('a'), base64: 'abcde' }]), 'entries[0].base64 must be base64'],
    [cacheText([{ ...entry('a'), headers: { link: '\x1b' } }]), 'entries[0].headers must be'],
  ])('rejects damaged file %#', (text, problem) => expect(() => parseCache(text)).toThrow(problem));
});

test('a loop stops downloading at the limit of its command', async () => {
  const [downloader, transport] = [new Downloader(undefined, () => false), new FakeTransport({ [url]: '' })];
  for (let round = 0; round < 4; round++)
    await downloader.download({ url }, policyOf(transport, { limits: { ...DOWNLOAD_LIMITS, perCommand: 2 } }));
  expect(transport.requests).toHaveLength(2);
});

describe('a browser', () => {
  test('asks for the examples of k8s.io at GitHub, without cookies or a referrer', async () => {
    const calls: unknown[] = [];
    const transport = createBrowserTransport(async (...call) => new Response(`call ${calls.push(call)}`));
    const policy = policyOf(transport, { objection: async ({ href }) => void calls.push(href) });
    expect(await checkedGet({ url: 'https://k8s.io/examples/pods/a.yaml' }, policy)).toMatchObject({
      body: 'call 2',
      url: expect.stringContaining('k8s.io'),
    });
    const mirror = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/pods/a.yaml';
    expect(calls).toMatchObject([
      mirror,
      [mirror, { credentials: 'omit', referrerPolicy: 'no-referrer', redirect: 'manual' }],
    ]);
  });

  test.each([
    ['me.github.io/index.yaml', true],
    ['named.test', true],
    ['203.0.113.7', true],
    ['a.test', false],
    ['sub.named.test', false],
    ['me.github.io.a.test', false],
    ['notgithub.com', false],
    ['github.com/me/app/archive/HEAD.tar.gz', false],
  ])('contacts %s: %s', async (address, ok) => {
    let calls = 0;
    const policy = policyOf(
      createBrowserTransport(async () => new Response(`${++calls}`)),
      { privateAddresses: ['named.test'] },
    );
    expect([await checkedGet({ url: `https://${address}` }, policy), calls]).toMatchObject([{ ok }, Number(ok)]);
  });

  test('does not call a body compressed that it has decoded', async () => {
    const transport = createBrowserTransport(
      async () => new Response('plain', { headers: { 'content-encoding': 'gzip' } }),
    );
    const result = await checkedGet({ url }, policyOf(transport, { privateAddresses: ['a.test'] }));
    expect(result.ok && Object.keys(result.headers)).toEqual(['content-type']);
  });

  test('says that it cannot check a redirect', async () => {
    const transport = createBrowserTransport(async () => ({ type: 'opaqueredirect' }) as Response);
    expect(await checkedGet({ url }, policyOf(transport, { privateAddresses: ['a.test'] }))).toMatchObject({
      sentence: expect.stringContaining('redirects to'),
    });
  });
});
