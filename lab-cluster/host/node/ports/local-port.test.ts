// Tests which port a Service gets beside another program, and under which host names browsers reach it.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { needs } from '../../../testing/skip.ts';
import { listenLocally, type LocalPortOptions } from './local-port.ts';

const hasIpv6 = Object.values(networkInterfaces()).some((addresses) =>
  addresses?.some(({ address }) => address === '::1'),
);

async function listen(options: Partial<LocalPortOptions>): Promise<number> {
  const local = await listenLocally({
    ports: [],
    onProblem: () => {},
    connect: (receiver) => {
      queueMicrotask(() =>
        receiver.opened({
          code: 502,
          body: undefined,
          raw: { contentType: 'text/plain', text: 'reached the cluster' },
        }),
      );
      return { send: () => {}, close: () => {} };
    },
    ...options,
  });
  onTestFinished(() => local.close());
  return local.port;
}

// Linux itself refuses 127.0.0.1 beside 0.0.0.0. Beside the last two, it allows it, as macOS and Windows do beside all.
for (const { isPossible, ...address } of [
  { host: '0.0.0.0', isPossible: true },
  { host: '::', isPossible: hasIpv6 },
  { host: '::', ipv6Only: true, isPossible: hasIpv6 },
  { host: '127.0.0.2', isPossible: process.platform === 'linux' },
])
  test(
    `leaves its port to a program that listens with ${JSON.stringify(address)}, and does not connect to it`,
    needs({ [`the address ${address.host}`]: isPossible }),
    async () => {
      let connections = 0;
      const other = createServer(() => connections++);
      await once(other.listen({ ...address, port: 0 }), 'listening');
      const { port } = other.address() as AddressInfo;
      const beside = await listen({ ports: [port] });
      await once(other.close(), 'close');
      expect([beside === port, connections]).toEqual([false, 0]);
      expect(await listen({ ports: [port] })).toBe(port);
    },
  );

test("a browser reaches the port under the name of the editor's proxy once that is allowed, and under no other name", async () => {
  const hosts = new Set<string>();
  const port = await listen({ hosts });
  const visit = (host: string): Promise<string> => {
    const socket = connect(port, '127.0.0.1');
    socket.write(`GET / HTTP/1.1\r\nHost: ${host}\r\nAccept-Language: en\r\n\r\n`);
    return text(socket);
  };
  expect(await visit('code.school.example:8443')).toMatch(/^HTTP\/1.1 421 .*Open in Browser/s);
  hosts.add('code.school.example');
  expect(await visit('Code.School.example:8443')).toContain('reached the cluster');
  for (const host of ['other.example', 'code.school.example.other.example'])
    expect(await visit(host)).toMatch(/^HTTP\/1.1 421 /);
});
