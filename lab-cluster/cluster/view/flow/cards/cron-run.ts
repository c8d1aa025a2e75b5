// The CronJob controller starts a run. Later runs repeat the first.
import { defineCard } from '../card.ts';
import { observed } from './observed.ts';

export const cronRun = defineCard({
  find(span, tree) {
    if (span.component !== 'cronjob-controller' || !span.did.includes('created Job')) return undefined;
    const first = tree.workOn(span.object).find(({ did }) => did.includes('created Job'));
    return [{ span, topic: '', writes: tree.writes(span).filter(({ verb }) => verb === 'create'), isRepeated: span !== first }];
  },
  describe: observed.describe,
});
