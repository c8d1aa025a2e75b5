// Holds each countdown against what then happens.
import { expect, test } from 'vitest';
import { FaultLab } from '../../../testing/fixtures/fault-lab.ts';
import type { DueRow } from '../../../explain/view-model/picture-types.ts';

const due = (lab: FaultLab): readonly DueRow[] => lab.cluster.picture().due ?? [];
const kinds = (lab: FaultLab): readonly string[] => due(lab).map(({ kind }) => kind);

function expectAt(lab: FaultLab, row: DueRow | undefined, hasHappened: () => boolean, withinS = 0.5): void {
  lab.cluster.runUntil((row?.atUs ?? 0) - 1000);
  expect(hasHappened()).toBe(false);
  lab.run(withinS);
  expect(hasHappened()).toBe(true);
}

test('counts down to NotReady and to the eviction from the moment a node is off', () => {
  const lab = new FaultLab();
  expect(due(lab)).toEqual([]);
  lab.begin('switch-off node-2');
  expect(kinds(lab)).toEqual(['not-ready', 'eviction']);
  const [notReady, eviction] = due(lab);
  expectAt(lab, notReady, () => lab.cluster.picture().nodes.some(({ ready }) => ready !== 'True'));
  expect(due(lab)).toMatchObject([{ kind: 'eviction', node: 'node-2', objects: eviction?.objects }]);
  expectAt(lab, eviction, () => lab.cluster.picture().pods.some(({ terminating }) => terminating));
  expect(due(lab)).toEqual([]);
});

test('announces nothing after a repair, or without a controller manager', () => {
  const lab = new FaultLab();
  lab.begin('unplug node-2 for=70s');
  expect(kinds(lab)).toEqual(['not-ready', 'repair', 'eviction']);
  lab.run(70);
  while (lab.cluster.picture().nodes.some(({ ready }) => ready !== 'True')) lab.run(0.2);
  expect(due(lab)).toEqual([]);
  lab.begin('switch-off node-1');
  lab.begin('pause kube-controller-manager');
  expect(due(lab)).toEqual([]);
});

test('announces no NotReady for a healthy node whose heartbeats the controller has missed', () => {
  const lab = new FaultLab();
  lab.begin('pause kube-controller-manager');
  lab.run(20);
  lab.ask({ action: 'repair', fault: 'all' });
  expect(due(lab)).toEqual([]);
});

test('only living kubelets send heartbeats', () => {
  const lab = new FaultLab();
  lab.begin('kill kubelet/node-2');
  const before = lab.cluster.picture().heartbeats ?? {};
  lab.run(11);
  expect(Object.keys(before).filter((node) => lab.cluster.picture().heartbeats?.[node] !== before[node])).toEqual([
    'node-1',
    'node-3',
  ]);
});

test('counts down the Lease of a leader only when it has failed', () => {
  const lab = new FaultLab({ standby: true });
  const holder = (): string => JSON.stringify(lab.cluster.objectAt('leases/kube-system/kube-scheduler'));
  expect(due(lab)).toEqual([]);
  lab.begin('pause kube-scheduler');
  lab.run(5);
  const before = holder();
  expect(kinds(lab)).toEqual(['election']);
  expectAt(lab, due(lab)[0], () => holder() !== before, 5);
});

test('counts down to the next run of a CronJob, and to the end of a back-off', () => {
  const lab = new FaultLab();
  const spec = { restartPolicy: 'OnFailure', containers: [{ name: 'c', image: 'busybox', command: ['false'] }] };
  lab.post('/apis/batch/v1/namespaces/default/cronjobs', {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name: 'tick' },
    spec: { schedule: '*/3 * * * *', jobTemplate: { spec: { template: { spec } } } },
  });
  lab.run(1);
  const pod = () => lab.cluster.picture().pods.find(({ name }) => name.startsWith('tick'));
  expectAt(lab, due(lab)[0], () => pod() !== undefined);
  for (let second = 0; second < 60 && due(lab)[0]?.kind !== 'retry'; second++) lab.run(1);
  expect(kinds(lab)).toEqual(['retry', 'schedule']);
  const restarts = pod()?.restarts;
  expectAt(lab, due(lab)[0], () => pod()?.restarts !== restarts, 17);
});
