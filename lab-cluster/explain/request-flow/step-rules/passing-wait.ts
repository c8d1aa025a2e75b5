// A controller waits, for example for a volume or for a time to live. A wait that ends within the flow is no step.
import { readsAlike } from '../../../base/sim/decision.ts';
import type { DecisionType } from '../../../base/sim/decision.ts';
import { defineStepRule } from '../step-rule.ts';
import { describeDecision, observed } from './observed.ts';
import { approvalAwaited } from '../../../components/controllers/certificates/decisions.ts';
import { expiryAwaited } from '../../../components/controllers/job/ttl-decisions.ts';
import { claimWaits } from '../../../components/controllers/volumes/binder-decisions.ts';
import { attachmentsSynced, protectionKept } from '../../../components/controllers/volumes/decisions.ts';

const WAITS: readonly Pick<DecisionType<unknown>, 'factsOf'>[] = [
  claimWaits,
  protectionKept,
  expiryAwaited,
  approvalAwaited,
  attachmentsSynced,
];

export const passingWait = defineStepRule({
  find(span, tree) {
    const end = tree.source.endOf(span.id);
    if (span.kind !== 'reconcile' || tree.outcome(span) !== 'waits' || !WAITS.some((type) => type.factsOf(end)))
      return undefined;
    const passes = tree.workOn(span.object, span).filter(({ component }) => component === span.component);
    const hasEnded = passes.slice(passes.indexOf(span)).some((each) => tree.outcome(each) === 'acted');
    const { because } = tree.words(span);
    return hasEnded || passes.find((each) => readsAlike(tree.words(each).because, because)) !== span
      ? []
      : observed.find(span, tree);
  },
  describe: (acts, tree) => describeDecision(acts, tree),
});
