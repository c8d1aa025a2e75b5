// Measures how long a learner waits for Undo, "Try on a copy" and a rewind, in a lesson of some age. Prints one line of
// JSON. Arguments: the age in minutes, and `spares` or `none`. Needs `--expose-gc`.
import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { LabCalls } from '../../host/lab-calls.ts';
import { LabHost } from '../../host/lab-host.ts';
import { nodePlatform } from '../../host/node/platform.ts';
import { collectGarbage } from './measure.ts';

const LESSON = `title: Undo
start: kubectl create deployment web --image=nginx:1.27 --replicas=30
tasks: [{ title: Wait, goals: [{ title: It exists, object: deploy/other }], solution: echo }]`;

const [minutes, spares] = process.argv.slice(2);
const calls = new LabCalls((request) => void host.receive(request));
const host: LabHost = new LabHost((message) => void ('event' in message || calls.take(message)), nodePlatform, {
  keepsSpares: spares === 'spares',
});

/** The learner reads, until the thread has nothing left to do. */
async function rest(): Promise<void> {
  await sleep(1_100);
  for (let isBusy = true; isBusy;) {
    const before = performance.eventLoopUtilization();
    await sleep(200);
    isBusy = performance.eventLoopUtilization(before).utilization > 0.1;
  }
}

async function timed(act: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await act();
  return performance.now() - started;
}

await calls.call('startLesson', { folder: { 'lesson.yaml': LESSON } });
await calls.call('skip', { ms: Number(minutes) * 60_000 });
for (const name of ['a', 'b', 'c']) {
  await calls.call('api', {
    method: 'POST',
    path: '/api/v1/namespaces/default/configmaps',
    body: { metadata: { name } },
  });
  await calls.call('skip', { ms: 5_000 });
}
await rest();
const heapMb = collectGarbage() / 1e6;
const undoMs = await timed(() => calls.call('undoInLesson', null));
const secondUndoMs = await timed(() => calls.call('undoInLesson', null));
await rest();
const whatIfMs = await timed(() => calls.call('whatIf', { script: 'kubectl scale deployment web --replicas=29' }));
await rest();
const { toUs } = await calls.call('timeline', {});
const rewindMs = await timed(() => calls.call('rewind', { timeUs: toUs - 60_000_000 }));
console.log(JSON.stringify({ undoMs, secondUndoMs, whatIfMs, rewindMs, heapMb }));
process.exit(0);
