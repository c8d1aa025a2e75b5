// Tests that the worker applies and deletes many objects without a wait between them.
import { expect, test } from 'vitest';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';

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
