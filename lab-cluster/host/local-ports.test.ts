// Tests which ports of the computer a lab opens for Services, and when it closes them.
import { expect, test } from 'vitest';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { serviceManifest } from '../testing/fixtures/manifests.ts';
import type { LocalPortOptions } from './gateway.ts';
import { portsFor } from './service-ports.ts';

const SERVICES = '/api/v1/namespaces/default/services';

test('a Service has a port as long as it exists and the lab may open ports, or only once it is opened', async () => {
  const open = new Map<number, LocalPortOptions>();
  const lab = new HostedLab({
    listen(options) {
      const port = options.ports.find((each) => !open.has(each)) ?? 0;
      open.set(port, options);
      return Promise.resolve({ port, close: () => void open.delete(port) });
    },
  });
  const listed = async (): Promise<unknown> => {
    await lab.ask('skip', { ms: 15_000 });
    await lab.platform.advance(200);
    return lab
      .events('services')
      .at(-1)
      ?.ports.map(({ service, port }) => `${service}:${port}`);
  };
  await lab.ask('start', { workers: 1 });
  await lab.ask('api', { method: 'POST', path: SERVICES, body: serviceManifest('inside') });
  await lab.ask('api', { method: 'POST', path: SERVICES, body: serviceManifest('shop', 'LoadBalancer') });
  expect(await listed()).toBeUndefined();

  await lab.ask('reachServices', { on: true });
  await lab.ask('allowHost', { host: 'proxy.test' });
  expect(await listed()).toEqual(['default/shop:80']);
  expect([...open].map(([port, { hosts }]) => [port, hosts])).toEqual([[8080, new Set(['proxy.test'])]]);

  await lab.ask('api', { method: 'POST', path: SERVICES, body: serviceManifest('blog', 'LoadBalancer') });
  expect(await listed()).toEqual(['default/shop:80', 'default/blog:80']);
  await lab.ask('api', { method: 'DELETE', path: `${SERVICES}/shop` });
  expect(await listed()).toEqual(['default/blog:80']);
  expect([open.size, open.has(8080)]).toEqual([1, false]);

  await lab.ask('reachServices', { on: true, onDemand: true });
  await lab.ask('api', { method: 'POST', path: SERVICES, body: serviceManifest('wiki', 'LoadBalancer') });
  expect([await listed(), open.size]).toEqual([['default/blog:80', 'default/wiki:80'], 0]);
  await lab.ask('openService', { service: 'default/wiki' });
  expect(lab.events('services').at(-1)?.ports).toMatchObject([{ local: '' }, { local: 'http://127.0.0.1:8080' }]);

  await lab.ask('reachServices', { on: false });
  await lab.ask('openService', { service: 'default/blog' });
  await listed();
  expect(open.size).toBe(0);
});

test.each([
  [80, 8080],
  [1023, 9023],
  [1024, 1024],
  [30_080, 30_080],
])('port %i is tried as %i, then four neighbours that depend on the name', (port, first) => {
  const portsOf = (service: string) => portsFor({ service, port: 80, to: { address: '192.0.2.1', port } });
  const [own, named = 0, ...others] = portsOf('default/shop');
  expect([own, others]).toEqual([first, [named + 1, named + 2, named + 3]]);
  expect(Math.floor(named / 10_000)).toBe(2);
  expect(portsOf('default/blog')).not.toContain(named);
});
