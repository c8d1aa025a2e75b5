// Tests the box of a node in a live cluster.
import { expect, test } from 'vitest';
import { paintBox } from '../../pictures/inside/paint-box.ts';
import { tableMeasure as measure } from '../../pictures/table-measure.ts';
import { expectEventsAtTheirInstants } from '../../testing/explanations/box-instants.ts';
import { Readings } from '../../testing/explanations/readings.ts';
import { MACHINE_STATES, type MachineLab } from '../../testing/fixtures/machine-boxes.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const linesOf = (lab: MachineLab): string => paintBox(lab.box(), { width: 510, height: 430, measure }).lines.join('\n');

test('a node shows each call through CRI at its moment, and Docker behind cri-dockerd', async () => {
  const lab = MACHINE_STATES['node-docker']();
  const bars = lab.node().lanes.lanes.flatMap((lane) => lane.bars ?? []);
  const readings = new Readings(lab.cluster).box(lab.address);
  expectEventsAtTheirInstants(lab.cluster, lab.address);
  for (const { fromUs } of bars) readings.box(lab.address, { atUs: fromUs + 1 });
  expect(bars.map(({ words }) => words?.[0])).toEqual([
    'RunPodSandbox',
    'PullImage redis:7',
    'CreateContainer app',
    'StartContainer app',
  ]);
  expect(bars.map(({ fromUs }) => Object.values(lab.node(fromUs + 1).steps).join(' '))).toEqual([
    'running open open open',
    'done done running open',
    'done done done running',
    'done done done running',
  ]);
  expect(linesOf(lab)).toMatch(/^cri-dockerd: .*\nDocker Engine: .*\nCNI plugin: .*\nrunc: /m);
  expect(lab.pod('host', '0', { nodeName: 'node-2', hostNetwork: true }).after(5).node().steps).toMatchObject({
    address: 'skipped',
    image: 'skipped',
  });
  readings.box(lab.address);
  expect(linesOf(lab.cardAction('Stop the runtime').after(1))).toContain('cri-dockerd: not running');
  expect(lab.node().status.tone).not.toBe('good');
  readings.box(lab.address);
  await readings.expectGolden(import.meta.dirname, 'nodes/docker');
});

test('a failed pull stops at step 3, and a node that is off has no programs and no rules', async () => {
  const lab = MACHINE_STATES['node-pull-failed']();
  expect(linesOf(lab)).toMatch(/^CRI-O: a call failed.*image: failed\n.*\ncrun: .*no call$/m);
  const readings = new Readings(lab.cluster).box(lab.address);
  const off = lab.fault('switch-off', 'node-2').after(1).node();
  readings.box(lab.address);
  expectEventsAtTheirInstants(lab.cluster, lab.address);
  const dark = { isOff: true, kubelet: 'stopped', proxy: 'stopped', rules: 'none', lit: undefined };
  expect(off).toMatchObject(dark);
  expect(lab.after(1).cardAction('Switch it on').after(30).node()).toMatchObject({
    isOff: false,
    kubelet: 'running',
    rules: { services: 2 },
  });
  expect(lab.node(off.atUs)).toMatchObject(dark);
  readings.box(lab.address);
  await readings.expectGolden(import.meta.dirname, 'nodes/failed-pull-and-off');
});

test('a node without pods names each program that is down', async () => {
  const node = { kind: 'node', name: 'node-1' } as const;
  const readings = new Readings(bootedCluster({ workers: 1 })).run('sleep 5').box(node);
  for (const fault of ['pause kubelet/node-1', 'kill kube-proxy/node-1', 'unplug node-1', 'kill kube-apiserver'])
    readings.run(`kubelab fault apply ${fault}; sleep 2`).box(node).run('kubelab fault repair all; sleep 2');
  await readings.expectGolden(import.meta.dirname, 'nodes/outages');
});
