// Tests that a lesson which was started before the click has the history of one that was not, and when the worker
// discards it.
import { expect, test } from 'vitest';
import type { Cluster, ClusterOptions } from '../../index.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import type { LabMethods } from '../protocol.ts';

type Start = LabMethods['startLesson']['params'];

const lesson = `title: T
start: kubectl create deployment web --image=nginx:1.27; kubectl create configmap given --from-file=note.txt
tasks:
  - { title: Scale, goals: [{ title: Two pods, object: pods, count: 2 }], solution: kubectl scale deploy/web --replicas=2; echo second > note.txt }
  - { title: Delete, goals: [{ title: It is gone, object: deploy/web, count: 0 }], solution: kubectl delete deployment web }
`;
const start: Start = {
  folder: { 'files/note.txt': 'first', 'lesson.yaml': lesson },
  task: 1,
  options: { timeOfDay: true },
};

/** A lab that tells whether its cluster had run before the lab got it. */
class ObservedLab extends HostedLab {
  readonly seen: { cluster?: Cluster; options?: ClusterOptions; wasPrepared?: boolean };

  constructor() {
    const seen: ObservedLab['seen'] = {};
    super({
      onCluster: (cluster, options) => Object.assign(seen, { cluster, options, wasPrepared: cluster.eventCount > 0 }),
    });
    this.seen = seen;
  }
}

/** Starts the lesson, works in it, and lets a minute pass. */
async function outcomeOf(lab: ObservedLab): Promise<unknown> {
  const { files } = await lab.call('startLesson', start);
  await lab.call('api', { method: 'DELETE', path: '/apis/apps/v1/namespaces/default/deployments/web' }, 60_000);
  const { cluster, options } = lab.seen;
  return {
    files,
    options,
    hash: cluster?.traceHash,
    inputs: cluster?.inputs,
    progress: lab.events('lesson').at(-1)?.state,
  };
}

test('a lesson that has waited for nine minutes has the history and the marks of one that started at once', async () => {
  const [prepared, usual] = [new ObservedLab(), new ObservedLab()];
  await prepared.call('prepareLesson', start);
  await prepared.platform.advance(540_000);
  expect(prepared.messages.filter((message) => 'event' in message)).toEqual([]);
  const outcome = await outcomeOf(prepared);
  expect(outcome).toMatchObject({ files: { 'note.txt': 'second\n' }, progress: { current: 2 } });
  expect(outcome).toEqual(await outcomeOf(usual));
  expect([prepared.seen.wasPrepared, usual.seen.wasPrepared]).toEqual([true, false]);
});

test('a click during the preparation completes it', async () => {
  const [prepared, usual] = [new ObservedLab(), new ObservedLab()];
  void prepared.send('prepareLesson', start);
  expect(await outcomeOf(prepared)).toEqual(await outcomeOf(usual));
  expect(prepared.seen.wasPrepared).toBe(true);
});

test.each<[string, Partial<Start>, number]>([
  ['a file of the lesson has changed', { folder: { ...start.folder, 'files/note.txt': 'other' } }, 0],
  ['the learner’s files have changed', { files: { 'note.txt': 'mine' } }, 0],
  ['the learner asks for another task', { task: 0 }, 0],
  ['it has waited for over ten minutes', {}, 601_000],
])('the prepared cluster is not used if %s', async (_, change, waitMs) => {
  const lab = new ObservedLab();
  await lab.ask('prepareLesson', start);
  await lab.platform.advance(waitMs);
  await lab.ask('startLesson', { ...start, ...change });
  expect(lab.seen.wasPrepared).toBe(false);
});

test('a script that fails is reported at the click, and not before', async () => {
  const lab = new HostedLab();
  const broken = { folder: { 'lesson.yaml': lesson } };
  await lab.ask('prepareLesson', broken);
  await expect(lab.ask('startLesson', broken)).rejects.toThrow(/^start: ends with exit code 1/);
});
