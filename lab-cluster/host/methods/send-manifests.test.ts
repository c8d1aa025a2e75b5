// Tests that the worker applies many objects without a wait between them, and confirms only what it has saved.
import { expect, test } from 'vitest';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import type { SavedFile } from '../saved-folder-types.ts';

const objects = Array.from({ length: 50 }, (_, index) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: `paint-${index}` },
}));

test('no request of a file waits for the next event of the cluster', async () => {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 1 });
  const startMs = lab.platform.ms;
  for (const [verb, change] of [
    ['apply', 'created'],
    ['delete', 'deleted'],
  ] as const) {
    const action = { id: verb, command: verb };
    const outcomes = await lab.ask('sendManifests', { verb, objects, source: 'a.yaml', namespace: 'default', action });
    expect(outcomes.map((outcome) => outcome.change)).toEqual(objects.map(() => change));
  }
  // This is the time of the fake clock, which the test advances by 10 ms whenever it finds no answer.
  expect(lab.platform.ms - startMs).toBeLessThan(2_000);
});

test('Apply fails if its objects cannot be saved, but Diff still works', async () => {
  let isFull = false;
  // Saving has worked so far, so the file has no problem that would reject a request in advance.
  const file: SavedFile = {
    problem: undefined,
    afterSave: (act) => act(isFull ? 'the disk is full' : undefined),
    follow() {},
    touch() {},
    close: () => Promise.resolve(),
  };
  const lab = new HostedLab({ openSaved: () => Promise.resolve({ result: { outcome: 'kept' }, file }) });
  await lab.ask('keep', { dir: 'saved', holder: 'test' });
  await lab.ask('start', { workers: 1 });
  isFull = true;
  const action = { id: 'apply', command: 'apply' };
  const apply = { verb: 'apply', objects, source: 'a.yaml', namespace: 'default', action } as const;
  expect(await lab.ask('sendManifests', { ...apply, dryRun: true })).toHaveLength(objects.length);
  await expect(lab.ask('sendManifests', apply)).rejects.toThrow('the disk is full');
});
