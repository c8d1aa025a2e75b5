// The members of etcd elect a leader. A member that gets no majority keeps asking, and its first attempt stands for
// all.
import { actorOf } from '../actors.ts';
import { defineStepRule } from '../step-rule.ts';
import { messageOf } from '../messages.ts';
import { observed } from './observed.ts';

/** The arrow that leads to each stage. */
const LABELS: Readonly<Record<string, string>> = {
  campaign: 'election timeout',
  'run for leader': 'start an election',
  vote: 'ask for a vote',
  lead: 'vote granted',
};

export const election = defineStepRule({
  find: (span, tree) =>
    span.kind === 'sync' && span.verb in LABELS && actorOf(tree, span).part === 'etcd'
      ? [{ span, topic: span.verb, writes: [] }]
      : undefined,
  describe: (acts, tree) => ({
    ...observed.describe(acts, tree),
    atUs: acts[0].span.endUs,
    messages: [messageOf(tree, acts[0].span, LABELS[acts[0].topic] ?? '', acts[0].topic)],
  }),
});
