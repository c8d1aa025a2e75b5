// An operator works on an object. It does so in stages, so each of its first passes is a step.
import { listed } from '../../../base/text/phrases.ts';
import { defineStepRule } from '../step-rule.ts';
import { describeDecision, observed } from './observed.ts';
import { operatorChangeText, operatorPass } from '../../../components/operators/decisions.ts';

export const operatorWork = defineStepRule({
  find: (span, tree) => (tree.facts(span, operatorPass) ? observed.find(span, tree) : undefined),
  describe(acts, tree) {
    const [{ span }] = acts;
    const changes = tree.facts(span, operatorPass)?.changes ?? [];
    const activities = changes.filter(({ verb }) => verb !== 'status' || changes.length === 1).map(operatorChangeText);
    return describeDecision(acts, tree, {
      did:
        activities.length > 2 ? `${activities[0]}, and made ${activities.length - 1} more changes` : listed(activities),
      saw: tree.words(span).saw,
      note: 'Simplified: this operator follows rules that imitate the real one.',
    });
  },
});
