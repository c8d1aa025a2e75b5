// Tests a wide sample of random clicks. KUBELAB_CLICKS=100 tries that many seeds.
import { test } from 'vitest';
import { sampleSeeds } from '../../lab-cluster/testing/slice.ts';
import { clickAtRandom } from '../test/stand-in/random-clicks.ts';

const SEEDS = Number(process.env['KUBELAB_CLICKS'] ?? 6);

test.each(sampleSeeds('clicks', SEEDS))('quick clicks end in the last allowed activity (seed %i)', (seed) =>
  clickAtRandom(seed, 10),
);
