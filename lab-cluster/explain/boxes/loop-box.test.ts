// The boxes of controllers and of the scheduler, in a live cluster.
import { describe, expect, test } from 'vitest';
import { rowsText } from '../../pictures/inside/loop/station-bodies.ts';
import { expectEventsAtTheirInstants } from '../../testing/explanations/box-instants.ts';
import { Readings } from '../../testing/explanations/readings.ts';
import { MACHINE_STATES, MachineLab } from '../../testing/fixtures/machine-boxes.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';

describe('a controller', () => {
  test('holds the pass that replaced a pod, with its age, and shows it for its step', () => {
    const lab = new MachineLab('controller', 'replicaset-controller').cardAction('Delete a pod');
    const replaced = { topic: 'rest', compare: { tally: { want: 3, have: 2 } } };
    expect(lab.after(5).loop()).toMatchObject({
      ...replaced,
      caption: [expect.stringMatching(/^last change, 5/), expect.anything()],
    });
    expect(lab.after(60).loop()).toMatchObject(replaced);
    const { steps } = flowOf(lab.cluster, lab.cluster.newestEpisode);
    const { span = 0, atUs = 0 } = steps.find(({ actors }) => actors[0].name === 'ReplicaSet controller') ?? {};
    lab.address = { ...lab.address, step: { span, atUs } };
    expect(lab.loop(atUs)).toMatchObject(replaced);
  });

  test('compares the old pods in the pass that ends a rollout', () => {
    const lab = new MachineLab('controller', 'deployment-controller');
    lab.patch('/apis/apps/v1/namespaces/default/deployments/web', {
      spec: { template: { metadata: { labels: { version: '2' } } } },
    });
    expect(lab.after(20).loop().compare).toMatchObject({ job: 'old pods', tally: { want: 0, have: 1 } });
  });

  test('answers five changes with one pass', async () => {
    const lab = new MachineLab('controller', 'deployment-controller');
    const { nowUs } = lab.cluster;
    const box = lab.cardAction('Change it 5 times').after(1).loop();
    expect(box).toMatchObject({ topic: 'merged', queue: { changes: 5, length: 0 }, lit: { place: 'queue' } });
    expect(new Set(box.lanes.lanes[0]?.marks?.map(({ atUs }) => atUs)).size).toBe(5);
    const passes = lab.cluster
      .spans(nowUs, box.atUs, 1000, false)
      .filter(({ kind, component }) => kind === 'reconcile' && component === lab.address.name);
    expect(passes).toHaveLength(1);
    expect(lab.loop((passes[0]?.startUs ?? 0) - 1)).toMatchObject({
      topic: 'queued',
      queue: { length: 1, first: 'web' },
    });
    expect(lab.loop(box.lanes.fromUs).lanes).toMatchObject({ fromUs: box.lanes.fromUs, toUs: box.lanes.toUs });
    const readings = new Readings(lab.cluster).box(lab.address);
    for (const atUs of [(passes[0]?.startUs ?? 0) - 1, box.lanes.fromUs]) readings.box(lab.address, { atUs });
    expect(lab.after(60).loop().topic).toBe('rest');
    readings.box(lab.address);
    await readings.expectGolden(import.meta.dirname, 'loops/merged');
  });

  test('gets a conflict each time that it writes from a stale cache', async () => {
    const lab = new MachineLab('controller', 'deployment-controller');
    for (let round = 0; round < 3; round++) {
      const box = lab.after(10).cardAction('Cause a conflict').after(1).loop();
      expect(box).toMatchObject({
        topic: 'conflict',
        lit: { place: 'cache' },
        reply: { words: ['409 Conflict', '409'] },
      });
      const [, cached, stored] = /^its copy rev. (\d+), stored rev. (\d+)/.exec(rowsText(box.cache.rows)) ?? [];
      expect(Number(cached)).toBeLessThan(Number(stored));
    }
    const readings = new Readings(lab.cluster).box(lab.address);
    expectEventsAtTheirInstants(lab.cluster, lab.address);
    const passes = lab.loop().lanes.lanes.find(({ id }) => id === 'passes')?.bars ?? [];
    for (const { fromUs, toUs = fromUs } of passes)
      readings.box(lab.address, { atUs: fromUs + 1 }).box(lab.address, { atUs: toUs + 1 });
    await readings.expectGolden(import.meta.dirname, 'loops/conflict');
  });

  test('waits twice as long after each failure, and recovers without the quota', async () => {
    const lab = MACHINE_STATES.controller();
    const box = lab.loop();
    expect(box).toMatchObject({
      topic: 'back-off',
      compare: { tally: { want: 4, have: 3 } },
      reply: { words: ['403 Forbidden', '403'] },
    });
    expect([box.watch.rows.slice(1), box.write.rows].map(rowsText)).toEqual([
      'spec.replicas 3 → 4',
      'Create 1 pod, exceeded quota',
    ]);
    const waits = box.lanes.lanes
      .find(({ id }) => id === 'waits')
      ?.bars?.map(({ fromUs, toUs = 0 }) => (toUs - fromUs) / 1000);
    expect(waits?.slice(-5)).toEqual([1280, 2560, 5120, 10_240, 20_480]);
    const readings = new Readings(lab.cluster).box(lab.address);
    expectEventsAtTheirInstants(lab.cluster, lab.address);
    lab.cardAction('Delete the quota').after(1);
    readings.box(lab.address);
    lab.cardAction('Skip ahead').after(40);
    expect(lab.loop()).toMatchObject({
      topic: 'rest',
      compare: { tally: { want: 4, have: 3 } },
      waiting: { count: 0 },
    });
    expect(lab.loop(box.atUs - 1)).toMatchObject({ topic: 'back-off', waiting: box.waiting });
    readings.box(lab.address);
    await readings.expectGolden(import.meta.dirname, 'loops/back-off');
  });

  test('offers to delete its quota for as long as that exists', () => {
    const lab = MACHINE_STATES.controller();
    lab.patch('/apis/apps/v1/namespaces/default/deployments/web', { spec: { replicas: 3 } });
    expect(lab.after(60).loop().topic).toBe('rest');
    expect(lab.cardAction('Delete the quota').cluster.parts.store.listAt('resourcequotas')).toEqual([]);
  });

  test('stands by, takes over, pauses and stops with its process, also in the past', async () => {
    const lab = MACHINE_STATES['controller-standby']();
    const standby = lab.loop();
    const leading = lab.after(1).fault('kill', 'kube-controller-manager').after(30).loop();
    const paused = lab.after(1).fault('pause', lab.address.name).after(1).loop();
    const stopped = lab.after(1).cardAction('Resume it').fault('kill', lab.address.name).after(1).loop();
    const boxes = [standby, leading, paused, stopped];
    expect(boxes.map(({ standing }) => standing)).toEqual(['standby', 'working', 'paused', 'stopped']);
    expect(boxes.map(({ atUs }) => lab.loop(atUs).standing)).toEqual(['standby', 'working', 'paused', 'stopped']);
    expect(stopped.cache.rows).toEqual([]);
    const readings = new Readings(lab.cluster);
    for (const { atUs } of boxes) readings.box(lab.address, { atUs });
    await readings.expectGolden(import.meta.dirname, 'loops/standby');
  });
});

test('the scheduler sets a pod aside that fits no node, and binds it when room is freed', async () => {
  const lab = MACHINE_STATES.scheduler();
  const box = lab.loop();
  expect([box.watch, box.cache, box.compare, box.write].map(({ rows }) => rowsText(rows))).toEqual([
    'New pod big-job, requests 3 CPU',
    'node-1 1.5 free, node-2 2.8 free, node-3 4 free',
    'node-1 too little free CPU, node-2 too little free CPU, node-3 untolerated taint',
    'No binding, 0 of 3 nodes fit',
  ]);
  expect(box.point.cardActions[0]).toMatchObject({ addNode: true });
  const readings = new Readings(lab.cluster).box(lab.address);
  expectEventsAtTheirInstants(lab.cluster, lab.address);
  expect(lab.cardAction('Skip ahead').after(1).loop().lanes.lanes[0]?.summary?.words).toBe('2 failed');
  lab.delete('/api/v1/namespaces/default/pods/db-0');
  expect(rowsText(lab.after(40).loop().write.rows)).toBe('Bind to node-1, 1 of 3 nodes fits');
  readings.box(lab.address);
  expect(
    lab
      .pod('huge', '64')
      .after(1)
      .loop()
      .point.cardActions.filter((cardAction) => 'addNode' in cardAction),
  ).toEqual([]);
  readings.box(lab.address);
  await readings.expectGolden(import.meta.dirname, 'loops/scheduler');
});
