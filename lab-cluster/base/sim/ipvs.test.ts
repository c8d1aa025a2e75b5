// Tests how IPVS finds a virtual server, chooses a real one, and prints its table.
import { expect, test } from 'vitest';
import { chooseServer, ipvsText, virtualServerKey, virtualServerOf } from './ipvs.ts';
import { createKernel } from './kernel.ts';
import type { Packet } from './netfilter-walk.ts';
import type { VirtualServer } from './virtual-server.ts';

const servers = [1, 2, 3].map((port) => ({ address: '10.244.1.5', port }));
const web: VirtualServer = {
  protocol: 'tcp',
  address: '10.96.0.10',
  port: 80,
  serviceUid: 'uid',
  service: '',
  scheduler: 'rr',
  persistentSeconds: 0,
  servers,
};
const nodePort: VirtualServer = { ...web, address: '', port: 30080, persistentSeconds: 60, servers: servers.slice(2) };
const table = {
  virtualServers: new Map([{ ...web, servers: [] }, nodePort].map((each) => [virtualServerKey(each), each])),
  addresses: new Set([]),
};

function chooser(): (fields: Partial<VirtualServer>, client?: string, seconds?: number) => number | undefined {
  const machine = createKernel({ seed: 1 }).machine('m', '10.0.0.1');
  return (fields, client = '10.0.0.2', seconds = 0) =>
    chooseServer(machine, { ...web, ...fields }, client, seconds * 1_000_000)?.port;
}

test.each<[Packet['protocol'], string, number, number | undefined]>([
  ['tcp', '10.96.0.10', 80, 80],
  ['udp', '10.96.0.10', 80, undefined],
  ['icmp', '10.96.0.10', 80, undefined],
  ['tcp', '10.0.0.1', 30080, 30080],
  ['tcp', '10.0.0.2', 30080, undefined],
])('%s to %s:%i reaches the virtual server at %s', (protocol, destination, destinationPort, port) => {
  const packet = { protocol, destination, destinationPort, source: '', sourcePort: 1, mark: 0 };
  expect(virtualServerOf(table, packet, (address) => address === '10.0.0.1')?.port).toBe(port);
});

test('each virtual server takes its real servers in turn', () => {
  const choose = chooser();
  expect([{}, {}, { port: 81 }, {}, {}, { servers: [] }].map((fields) => choose(fields))).toEqual([
    1,
    2,
    1,
    3,
    1,
    undefined,
  ]);
});

test('a client keeps its server while it comes back in time and the server exists', () => {
  const choose = chooser();
  const sticky = { persistentSeconds: 10 };
  expect([
    choose(sticky, 'a', 0),
    choose(sticky, 'b', 0),
    choose(sticky, 'a', 9),
    choose(sticky, 'a', 18),
    choose(sticky, 'a', 28),
  ]).toEqual([1, 2, 1, 1, 3]);
  expect([choose({}, 'a', 28), choose({ ...sticky, servers: servers.slice(0, 1) }, 'a', 28)]).toEqual([1, 1]);
});

test.each([
  ['sh', 3],
  ['mh', 3],
  ['dh', 1],
  ['lblcr', 1],
])('the scheduler %s always gives a client the same server, and uses %i of them', (scheduler, count) => {
  const choose = chooser();
  const round = (): readonly unknown[] =>
    Array.from({ length: 20 }, (_, host) => choose({ scheduler }, `10.0.0.${host}`));
  expect(round()).toEqual(round());
  expect(new Set(round()).size).toBe(count);
});

test('prints the table as ipvsadm -Ln does', () => {
  expect(ipvsText(table, '10.0.0.1').split('\n')).toEqual([
    'IP Virtual Server version 1.2.1 (size=4096)',
    'Prot LocalAddress:Port Scheduler Flags',
    '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
    'TCP  10.0.0.1:30080 rr persistent 60',
    '  -> 10.244.1.5:3                 Masq    1      0          0         ',
    'TCP  10.96.0.10:80 rr',
    '',
  ]);
});
