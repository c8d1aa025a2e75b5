// Tests the provider's API for machines and disks, and the sources from which a disk can be copied.
import { expect, test } from 'vitest';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { type Parts, plainObject } from '../../testing/fixtures/plain-objects.ts';
import { type CloudAnswer, cloudAddress, type CloudRequest } from './cloud-api.ts';
import { startCloud } from './cloud.ts';
import { dataSourceOf, needsPopulator } from './csi/data-source.ts';
import { DRIVER } from './csi/disk-driver.ts';
import type { DriverTools } from './csi/driver-tools.ts';
import type { Fleet } from './fleet.ts';
import { zoneOfMachine } from './zones.ts';

function provider() {
  const kernel = createKernel({ seed: 1 });
  const machines = [1, 2].map((number) => kernel.machine(`node-${number}`, `10.0.1.${number}`));
  const calls: string[] = [];
  const note = (text: string): void => void calls.push(`${Math.floor(kernel.nowUs / 1_000_000)} s: ${text}`);
  const fleet: Fleet = {
    machines,
    add: (name) => note(`add ${name}`),
    remove: (name) => note(`remove ${name}`),
    copyFiles: (_, __, sizeBytes) => note(`copy into ${sizeBytes} bytes`),
  };
  let caller: Sim | undefined;
  kernel.start(kernel.machine('cloud', '10.0.0.3'), { name: 'cloud', run: (sim) => startCloud(sim, fleet) });
  kernel.start(kernel.machine('caller', '10.0.0.4'), { name: 'caller', run: (sim) => (caller = sim) });
  kernel.runUntil(0);
  const ask = (request: CloudRequest): CloudAnswer | undefined => {
    let answer: CloudAnswer | undefined;
    caller?.spawn(
      (function* (sim: Sim) {
        const called = yield* sim.net.call<CloudAnswer>(cloudAddress, request, sim.startedBy);
        if (called.ok) answer = called.value;
      })(caller),
    );
    kernel.settle();
    kernel.runUntil(kernel.nowUs + 3_000_000);
    return answer;
  };
  return { kernel, calls, ask };
}

test('ordered machines get new names and start after 40 s, also if the provider restarts', () => {
  const { kernel, calls, ask } = provider();
  const machines = ['node-1', 'node-2'];
  expect(ask({ do: 'grow-group', name: 'workers', by: 2 })).toEqual({
    ok: true,
    group: { machines, starting: ['node-3', 'node-4'] },
  });
  kernel.kill('cloud');
  kernel.restart('cloud');
  kernel.runUntil(50_000_000);
  expect(ask({ do: 'remove-machine', name: 'workers', machine: 'node-1' })).toEqual({
    ok: true,
    group: { machines, starting: [] },
  });
  expect(calls).toEqual(['43 s: add node-3', '43 s: add node-4', '52 s: remove node-1']);
  expect([1, 2, 3, 4].map((number) => zoneOfMachine(`node-${number}`))).toEqual([
    'lab-1a',
    'lab-1b',
    'lab-1c',
    'lab-1a',
  ]);
});

test('changes of a disk can be repeated, and those that would lose data are refused', () => {
  const { calls, ask } = provider();
  const disk = (sizeBytes: number, ...attachedTo: string[]) => ({
    ok: true,
    disk: { name: 'd', zone: 'z', sizeBytes, attachedTo },
  });
  const refused = (message: string) => ({ ok: false, message });
  const create = { do: 'create-disk', name: 'd', sizeBytes: 5, zone: 'z' } as const;
  const steps: [CloudRequest, object][] = [
    [{ do: 'resize-disk', name: 'd', sizeBytes: 9 }, refused('there is no disk d')],
    [{ ...create, source: 'none' }, refused('there is no disk none')],
    [create, disk(5)],
    [{ ...create, sizeBytes: 6 }, disk(5)],
    [{ do: 'resize-disk', name: 'd', sizeBytes: 4 }, disk(5)],
    [{ do: 'attach-disk', name: 'd', machine: 'node-9' }, refused('there is no machine node-9')],
    [{ do: 'attach-disk', name: 'd', machine: 'node-1' }, disk(5, 'node-1')],
    [{ do: 'attach-disk', name: 'd', machine: 'node-1' }, disk(5, 'node-1')],
    [{ do: 'detach-disk', name: 'd', machine: 'node-2' }, { ok: true }],
    [{ do: 'delete-disk', name: 'd' }, refused('disk d is attached to node-1')],
    [
      { ...create, name: 'copy', source: 'd', sizeBytes: 7 },
      { ok: true, disk: { ...disk(7).disk, name: 'copy' } },
    ],
  ];
  expect(steps.map(([request]) => ask(request))).toEqual(steps.map(([, answer]) => answer));
  expect(calls).toEqual(['31 s: copy into 7 bytes']);
});

test('load balancers get the first free address, and only one that exists can be updated', () => {
  const { ask } = provider();
  const ensure = (name: string) => ask({ do: 'ensure', name, ports: [], nodes: [] });
  for (const name of ['a', 'b']) ensure(name);
  ask({ do: 'delete', name: 'a' });
  expect([ensure('c'), ask({ do: 'get', name: 'b' })]).toMatchObject(
    [1, 2].map((host) => ({ loadBalancer: { ip: `198.51.100.${host}` } })),
  );
  expect([ask({ do: 'get', name: 'a' }), ask({ do: 'update', name: 'a', nodes: [] })]).toEqual([
    { ok: true },
    { ok: false, message: 'there is no load balancer a' },
  ]);
});

const claim = (storage: string, { spec, ...parts }: Parts = {}): PersistentVolumeClaim =>
  plainObject('PersistentVolumeClaim', 'c', {
    status: { phase: 'Bound' },
    ...parts,
    spec: { resources: { requests: { storage } }, ...spec },
  });

test.each<[PersistentVolumeClaim | undefined, string]>([
  [claim('10', { spec: { volumeName: 'ours' } }), 'handle'],
  [claim('10', { spec: { volumeName: 'foreign' } }), 'claim in dataSource not bound or invalid'],
  [
    claim('11'),
    'error, new PVC request must be greater than or equal in size to the specified PVC data source, requested 10 but source is 11',
  ],
  [claim('10', { status: { phase: 'Pending' } }), 'the PVC DataSource c must have a status of Bound.  Got Pending'],
  [claim('10', { metadata: { deletionTimestamp: 'now' } }), 'the PVC DataSource c is currently being deleted'],
  [undefined, 'error getting PVC c (namespace "default") from api server: persistentvolumeclaim "c" not found'],
])('source %# of a clone gives its disk, or says why not', (origin, expected) => {
  const volume = (driver: string) => ({ spec: { csi: { driver, volumeHandle: 'handle' } } });
  const objects = new Map<string, unknown>(
    Object.entries({ 'default/c': origin, ours: volume(DRIVER), foreign: volume('other') }),
  );
  const tools = { informers: { informer: () => objects } } as unknown as DriverTools;
  const found = dataSourceOf(
    tools,
    claim('10', { spec: { dataSourceRef: { kind: 'PersistentVolumeClaim', name: 'c' } } }),
  );
  expect('problem' in found ? found.problem.replace(/^error getting handle .*? c: /, '') : found.source).toBe(expected);
});

test('only sources other than claims and snapshots need a populator', () => {
  const sources = [undefined, { kind: 'PersistentVolumeClaim' }, { kind: 'VolumeSnapshot' }, { kind: 'Backup' }];
  expect(sources.map((dataSourceRef) => needsPopulator(claim('1', { spec: { dataSourceRef } })))).toEqual([
    false,
    false,
    false,
    true,
  ]);
});
