// Tests a small sample of random clicks. random-clicks.sweep.test.ts has the wide one.
import { test } from 'vitest';
import { clickAtRandom } from '../test/stand-in/random-clicks.ts';

test.each([1, 2])('quick clicks end in the last allowed activity, with its cluster and layout (seed %i)', (seed) =>
  clickAtRandom(seed, 4),
);
