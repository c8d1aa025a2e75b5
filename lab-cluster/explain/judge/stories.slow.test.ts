// Tests the judge on random stories with a past. KUBELAB_STORIES sets their number, and KUBELAB_SEED chooses others.
import { expect, test } from 'vitest';
import { sampleSeeds } from '../../testing/slice.ts';
import { checkStory } from '../../testing/stories/past/judge-properties.ts';
import { randomStory } from '../../testing/stories/past/random-story.ts';

/** In this one, a partition holds back two harmless edits before the faulty one. */
const HARD_SEED = 64_707;
/** In this one, the advice removes a serviceAccountName, which has an alias. */
const ALIAS_SEED = 71_191;
const stories = [
  HARD_SEED,
  ALIAS_SEED,
  ...sampleSeeds('stories with a past', Number(process.env['KUBELAB_STORIES'] ?? 30)),
].map(randomStory);

test.each(stories.map((story) => [story.title, story] as const))(
  'names the fault, and its advice heals the workload in story %s',
  (_, story) => {
    expect(() => checkStory(story)).not.toThrow();
  },
);
