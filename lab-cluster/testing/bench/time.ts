// Measures the history of a cluster, and prints one line of JSON. Needs `--expose-gc`.
//   revisions N   writes until there are N revisions, then opens random ones and replays all
//   budget N      the memory after N writes and after ten times as many, with a budget of 16 MiB
//   hour          an hour without work: its memory, and its replay
import { createRng } from '../../base/sim/rng.ts';
import { DirectLab } from '../sessions/direct-lab.ts';
import { collectGarbage } from './measure.ts';

const OBJECTS = 200;
const LOOKS = 200;
const WARM_WRITES = 15_000;
const path = '/api/v1/namespaces/default/configmaps';
const headers = { 'content-type': 'application/json' };

/** Fifty writes in each virtual second, beside a Deployment with 30 pods. */
function write(lab: DirectLab, from: number, to: number): void {
  const { cluster } = lab;
  for (let number = from; number < to; number++) {
    const name = `w-${number % OBJECTS}`;
    const body = JSON.stringify({ metadata: { name }, data: { write: String(number), text: 'x'.repeat(200) } });
    const target =
      number < OBJECTS ? ({ method: 'POST', path } as const) : ({ method: 'PUT', path: `${path}/${name}` } as const);
    cluster.apply({ type: 'api', request: { ...target, headers, body } });
    cluster.runUntil(cluster.nowUs + 20_000);
  }
}

async function startLab(historyMegabytes: number): Promise<DirectLab> {
  const lab = new DirectLab();
  await lab.call('start', { historyMegabytes, paused: true });
  const template = {
    metadata: { labels: { app: 'web' } },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
  };
  const body = {
    metadata: { name: 'web' },
    spec: { replicas: 30, selector: { matchLabels: { app: 'web' } }, template },
  };
  lab.cluster.apply({
    type: 'api',
    request: { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body },
  });
  return lab;
}

async function timed(act: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await act();
  return performance.now() - started;
}

async function measureRevisions(count: number): Promise<unknown> {
  const lab = await startLab(1024);
  const warm = Math.min(WARM_WRITES, count / 2);
  let runMs = await timed(async () => write(lab, 0, warm));
  const [heapBefore, revisionBefore] = [collectGarbage(), lab.cluster.revision];
  runMs += await timed(async () => write(lab, warm, count));
  const { revision, eventCount, nowUs, traceHash } = lab.cluster;
  const bytesPerRevision = (collectGarbage() - heapBefore) / (revision - revisionBefore);
  const estimatedBytes = (await lab.call('reach', {})).archiveBytes / revision;
  const rng = createRng(1, 'looks');
  const looks: number[] = [];
  for (let look = 0; look < LOOKS; look++) {
    const wanted = 1 + rng.below(revision);
    const open = async (): Promise<void> => {
      const { nearest } = await lab.call('reach', { revision: wanted });
      const picture = await lab.call('picture', { cursor: { at: 'past', timeUs: nearest.timeUs } });
      if (nearest.revision !== wanted || picture.revision < wanted) throw new Error(`revision ${wanted} did not open`);
      lab.cluster.parts.store.keysAt(wanted);
    };
    looks.push(await timed(open));
  }
  looks.sort((a, b) => a - b);
  const replayMs = await timed(() => lab.call('rewind', { timeUs: nowUs }));
  if (lab.cluster.traceHash !== traceHash) throw new Error('the replay has another hash');
  const restoreMs = await timed(() => lab.call('restore', { revision: revision >> 1 }));
  const times = { medianLookMs: looks[LOOKS >> 1], slowestLookMs: looks.at(-1), runMs, replayMs, restoreMs };
  return { revision, eventCount, virtualS: nowUs / 1e6, bytesPerRevision, estimatedBytes, ...times };
}

async function measureBudget(count: number): Promise<unknown> {
  const lab = await startLab(16);
  write(lab, 0, count);
  const firstMb = collectGarbage() / 1e6;
  write(lab, count, 10 * count);
  const { keyframes, oldest } = await lab.call('reach', {});
  return {
    firstMb,
    laterMb: collectGarbage() / 1e6,
    keyframes,
    oldest: oldest.revision,
    revision: lab.cluster.revision,
  };
}

async function measureIdleHour(): Promise<unknown> {
  const lab = await startLab(256);
  lab.cluster.runUntil(3_600_000_000);
  const { archiveBytes } = await lab.call('reach', {});
  return { archiveBytes, replayMs: await timed(() => lab.call('rewind', { timeUs: lab.cluster.nowUs })) };
}

const [task, count] = process.argv.slice(2);
const measure = task === 'revisions' ? measureRevisions : task === 'budget' ? measureBudget : measureIdleHour;
console.log(JSON.stringify(await measure(Number(count))));
