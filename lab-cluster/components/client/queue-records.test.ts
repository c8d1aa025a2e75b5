// The limits of a queue's records.
import { expect, test } from 'vitest';
import { createKernel } from '../../base/sim/kernel.ts';
import { MAX_TURNS, QueueRecorder } from './queue-records.ts';

test('records are bounded, and heartbeats push out neither the user’s passes nor a waiting key', () => {
  const kernel = createKernel({ seed: 1 });
  const records = new QueueRecorder(kernel.onMachine(kernel.machine('machine', '10.0.0.1'), 'controller'));
  for (let cause = 1; cause <= 1000; cause++) records.turnOf('waiting', cause);
  for (let atUs = 1; atUs <= 2000; atUs++)
    records.close(atUs > 1000 ? 'heartbeat' : 'change', atUs, { span: 0, background: atUs > 1000 });
  const counts = ['change', 'heartbeat', 'waiting'].map(
    (name) => records.turns().filter(({ key }) => key === name).length,
  );
  expect(counts).toEqual([MAX_TURNS.foreground, MAX_TURNS.background, 1]);
  expect(records.keptFromUs).toBe(1000 - MAX_TURNS.foreground);
  expect(records.turnOf('waiting')).toMatchObject({ cause: 1, further: { length: 15 }, unlisted: 984 });
});
