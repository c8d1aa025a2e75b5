// Tests when a lab keeps spare clusters, and that they change neither a result nor anything outside them.
import { expect, test } from 'vitest';
import { type Cluster, createCluster } from '../../index.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import { CONFIG_MAPS, configMap, registration } from '../../testing/fixtures/webhook-lab.ts';
import { historyOf } from '../../testing/sessions/random-session.ts';
import { canHaveSpares } from './spare-goals.ts';

const folder = {
  'lesson.yaml': 'title: T\ntasks: [{ title: A, goals: [{ title: B, object: deploy/web }], solution: echo }]',
};

test('a lesson with spares undoes twice and tries a script as one without, and a paused one holds no timer', async () => {
  const run = async (
    keepsSpares: boolean,
  ): Promise<{ readonly results: unknown[]; readonly replayedInputs: number[] }> => {
    const seen: Cluster[] = [];
    const lab = new HostedLab({ keepsSpares, onCluster: (cluster) => void seen.push(cluster) });
    await lab.call('startLesson', { folder }, 1);
    // A replay reads the body of each request that it applies. So the reads show where it began.
    let reads = 0;
    const counted = {
      method: 'POST',
      path: CONFIG_MAPS,
      get body() {
        reads++;
        return { metadata: { name: 'first' } };
      },
    } as const;
    seen[0]?.apply({ type: 'api', request: counted });
    await lab.ask('skip', { ms: 2_000 });
    for (const name of ['a', 'b'])
      await lab.call('api', { method: 'POST', path: CONFIG_MAPS, body: { metadata: { name } } }, 3_000);
    await lab.call('pause', null, 5_000);
    expect(lab.platform.timers).toEqual([]);
    const [results, replayedInputs]: [unknown[], number[]] = [[], []];
    for (let undo = 0; undo < 2; undo++) {
      reads = 0;
      await lab.call('undoInLesson', null);
      replayedInputs.push(Math.sign(reads));
      results.push(historyOf(seen.at(-1) as Cluster));
    }
    await lab.platform.advance(5_000);
    results.push(await lab.call('whatIf', { script: 'kubectl delete configmap first' }, 5_000));
    expect(lab.platform.timers).toEqual([]);
    return { results, replayedInputs };
  };
  const [withSpares, without] = [await run(true), await run(false)];
  expect(withSpares.replayedInputs).toEqual([0, 0]);
  expect(without.replayedInputs).toEqual([1, 1]);
  expect(JSON.stringify(withSpares.results) === JSON.stringify(without.results)).toBe(true);
});

test('a spare follows an idle cluster without calling its webhook again, and a short rewind continues that spare', async () => {
  const seen: Cluster[] = [];
  let calls = 0;
  const lab = new HostedLab({
    keepsSpares: true,
    onCluster: (cluster) => void seen.push(cluster),
    callLoopback({ body }) {
      if (body.includes('"name":"a"')) calls++;
      return Promise.resolve({ ok: false, tookMs: 1, problem: 'no server' });
    },
  });
  await lab.ask('start', { workers: 1 });
  await lab.ask('api', registration('Validating', 'mine', { clientConfig: { url: 'https://127.0.0.1:9443/' } }));
  await lab.ask('skip', { ms: 1000 });
  await lab.call('api', { method: 'POST', path: CONFIG_MAPS, body: configMap('a') }, 2_000);
  const [cluster] = seen as [Cluster];
  let runs = 0;
  cluster.act({ type: 'action', title: '', verb: 'count', object: '', run: (_parts, _ctx, done) => done(runs++) });
  await lab.platform.advance(2_000);
  expect(runs).toBe(1);
  const { eventCount } = cluster;
  await lab.ask('speed', { speed: 'max' });
  while (cluster.eventCount < eventCount + 7_000) await lab.ask('skip', { ms: 60_000 });
  await lab.platform.advance(2_000);
  expect([runs, calls]).toEqual([2, 1]);
  await lab.ask('rewind', { timeUs: cluster.nowUs - 1_000_000 });
  expect([seen.length, runs, calls]).toEqual([2, 2, 1]);
});

test('a cluster with many nodes or a full log has no spares', () => {
  const full = createCluster({ inputLimit: { count: 0, bytes: 0 } });
  expect(canHaveSpares(full)).toBe(true);
  full.apply({ type: 'clock', forwardSeconds: 1 });
  expect([full, createCluster({ workers: 21 })].map(canHaveSpares)).toEqual([false, false]);
});

test.each([
  [false, 1],
  [true, 0],
])('if it is %s that memory is scarce, a spare repeats an action %i times', async (isScarce, repeats) => {
  const seen: Cluster[] = [];
  const lab = new HostedLab({
    keepsSpares: true,
    isMemoryScarce: () => isScarce,
    onCluster: (cluster) => void seen.push(cluster),
  });
  await lab.ask('start', { workers: 1 });
  let runs = 0;
  seen[0]?.act({ type: 'action', title: '', verb: 'count', object: '', run: (_parts, _ctx, done) => done(runs++) });
  await lab.ask('skip', { ms: 1000 });
  await lab.call('api', { method: 'POST', path: CONFIG_MAPS, body: configMap('a') }, 2_000);
  await lab.platform.advance(2_000);
  expect(runs).toBe(1 + repeats);
});

test('a rewind into a long history replays at most a third of it, and arrives where the cluster was', async () => {
  const seen: Cluster[] = [];
  const lab = new HostedLab({ keepsSpares: true, onCluster: (cluster) => void seen.push(cluster) });
  await lab.ask('start', { paused: true });
  const [cluster] = seen as [Cluster];
  const replayed: number[] = [];
  const marks: { readonly timeUs: number; readonly history: string }[] = [];
  for (let part = 0; part < 10; part++) {
    cluster.act({
      type: 'action',
      title: '',
      verb: 'count',
      object: '',
      run: (_parts, _ctx, done) => done(replayed.push(part)),
    });
    await lab.ask('skip', { ms: 300_000 });
    marks.push({ timeUs: cluster.nowUs, history: JSON.stringify(historyOf(cluster)) });
    await lab.ask('skip', { ms: 1_000 });
  }
  await lab.platform.advance(5_000);
  replayed.length = 0;
  await lab.call('rewind', { timeUs: marks[6]?.timeUs ?? 0 }, 100);
  expect(replayed).toEqual([6]);
  expect(JSON.stringify(historyOf(seen.at(-1) as Cluster)) === marks[6]?.history).toBe(true);
});
