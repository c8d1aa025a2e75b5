// Tests with random sessions that a replay from a spare cluster equals a replay from the start.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { type Cluster, createCluster, replay, type ReplayEnd } from '../../index.ts';
import { historyOf, recordSession } from '../../testing/sessions/random-session.ts';
import { SparePool } from './spare-pool.ts';

test.each([1, 10])(
  'a spare of random session %i leads to the same hash, archive and trace as a replay from the start',
  async (seed) => {
    const { lab } = await recordSession(seed);
    const { cluster, options } = lab;
    const { inputs } = cluster;
    const rng = createRng(seed, 'spares');
    const { eventCount, atUs } = inputs[inputs.length - 1 - rng.below(inputs.length >> 1)] ?? {
      eventCount: 0,
      atUs: 0,
    };
    const { revision, timeUs } = cluster.parts.store.revisions(0).at(-1) ?? { revision: 0, timeUs: 0 };
    const ends: ReplayEnd[] = [{ revision, fromUs: timeUs, toUs: timeUs }, { timeUs: atUs }, { eventCount }];
    const pool = new SparePool(options);
    const goals = [eventCount - 1, eventCount - 2 - rng.below(50), eventCount - 60];
    // Each slice is abandoned after a random number of steps, as in a lab.
    for (let isDone = false; !isDone;) {
      const steps = pool.advance(inputs, goals);
      for (let left = 1 + rng.below(20); left > 0 && !isDone; left--) isDone = steps.next().done === true;
    }
    const changed = inputs.map((each, index) => (index === 0 ? { ...each, input: { ...each.input } } : each));
    expect(pool.take(changed, { eventCount }), 'another timeline').toBeUndefined();
    expect(pool.take(inputs, { eventCount: eventCount - 60 }), 'an end that all spares have reached').toBeUndefined();
    for (const end of ends.reverse()) {
      const spare = pool.take(inputs, end);
      expect(spare?.eventCount).toBe(goals.shift());
      const continued = replay(() => spare as Cluster, options, inputs, end);
      expect(historyOf(continued), JSON.stringify(end)).toEqual(historyOf(replay(createCluster, options, inputs, end)));
    }
  },
);
