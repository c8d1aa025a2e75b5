// Tests authorities and the login of a proxy over real sockets on loopback. The resolver and the system's files are
// fakes.
import { afterAll, expect, test, vi } from 'vitest';
import { fakeSurroundings } from '../../../testing/downloads/fake-surroundings.node.ts';
import { startLoopbackInternet } from '../../../testing/downloads/loopback-internet.node.ts';
import type { NetworkSettings } from '../../downloads/transport.ts';
import { nodeDownloads } from './node-downloads.ts';
import { createNodeTransport } from './node-transport.ts';
import type { Surroundings } from './surroundings.ts';

const internet = await startLoopbackInternet(({ headers }, response) =>
  response.end(headers['proxy-authorization'] ?? 'file'),
);
afterAll(() => internet.close());
const url = 'https://files.test/f';

function downloadWith(
  computer: Partial<Surroundings>,
  settings: NetworkSettings = {},
): ReturnType<typeof nodeDownloads.downloadByFlags> {
  const surroundings = fakeSurroundings({ lookUp: async () => ['203.0.113.7'], ...computer });
  const transport = createNodeTransport({ proxy: internet.proxy, ...settings }, surroundings);
  return nodeDownloads.downloadByFlags({ isAllowed: true, privateAddresses: [], cacheFile: undefined }, transport);
}

test("trusts a company's authority, which it reads once for a command", async () => {
  const textOf = vi.fn(async (file: string) => (file === 'company.pem' ? internet.ca : undefined));
  const download = downloadWith(
    { environment: { SSL_CERT_FILE: 'company.pem' }, textOf },
    { usesSystemAuthorities: false },
  );
  expect([await download({ url }), await download({ url })]).toMatchObject([{ body: 'file' }, { body: 'file' }]);
  expect(textOf).toHaveBeenCalledOnce();
  // The proxy's certificate for a missing server name is that of 127.0.0.1.
  expect(await download({ url: 'https://192.0.2.7/f' })).toMatchObject({
    sentence: expect.stringMatching(/is not trusted \(ERR_TLS_CERT_ALTNAME_INVALID\)\.$/),
  });
});

test('says how to add an unknown authority', async () => {
  expect(await downloadWith({})({ url })).toMatchObject({
    sentence: expect.stringMatching(/files\.test is not trusted.*SSL_CERT_FILE/),
  });
});

test('reads no authorities while the usual ones are enough, and sends http.proxyAuthorization only to the proxy', async () => {
  const textOf = vi.fn(async () => undefined);
  expect(await downloadWith({ ca: internet.ca, textOf }, { proxyAuthorization: 'Bearer t' })({ url })).toMatchObject({
    body: 'file',
  });
  expect([internet.tunnels.at(-1)?.headers['proxy-authorization'], textOf.mock.calls]).toEqual(['Bearer t', []]);
});

test.each([
  ['gets http.proxyAuthorization', '', {}, 'Bearer t'],
  ['gets the login in its address instead', 'a:b@', {}, `Basic ${btoa('a:b')}`],
  ['gets no login with http.proxySupport off', '', { isProxySupportOff: true }, undefined],
])('the proxy of HTTPS_PROXY %s', async (_, login, settings, header) => {
  const environment = { HTTPS_PROXY: internet.proxy.replace('//', `//${login}`) };
  const download = downloadWith(
    { ca: internet.ca, environment },
    { proxy: undefined, proxyAuthorization: 'Bearer t', ...settings },
  );
  expect(await download({ url })).toMatchObject({ body: 'file' });
  expect(internet.tunnels.at(-1)?.headers['proxy-authorization']).toBe(header);
});
