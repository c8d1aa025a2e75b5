// The scheduler deletes pods of lower priority, to make room for a pod that fits nowhere.
import { listed } from '../../../base/text/phrases.ts';
import { defineStepRule, writtenObjects } from '../step-rule.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { cell, distinct, say, strong, titleOfAll } from '../wording.ts';
import { podsPreempted } from '../../../components/scheduler/decisions.ts';

export const preemption = defineStepRule({
  find(span, tree) {
    const facts = tree.facts(span, podsPreempted);
    if (facts === undefined) return undefined;
    const writes = tree.writes(span).filter(({ verb }) => verb === 'delete');
    const topic = [
      facts.priority,
      facts.priorityClass,
      facts.violations > 0,
      distinct(facts.victims.map(({ priority }) => priority)),
    ].join(' ');
    return writes.length > 0 ? [{ span, topic, writes }] : [];
  },
  describe(acts, tree) {
    const { catalog } = tree.source;
    const [{ span, writes }] = acts;
    const all = acts.flatMap((act) => tree.facts(act.span, podsPreempted) ?? []);
    const { priority, priorityClass, victims = [], violations = 0 } = all[0] ?? {};
    const lower = listed(distinct(victims.map((victim) => String(victim.priority))));
    const losers = titleOfAll(writtenObjects(acts), catalog);
    return {
      name: 'Preempt',
      sentence: say`The ${strong('scheduler')} preempted ${losers} (priority ${lower}) to make room for ${titleOfAll(
        acts.map((act) => act.span.object),
        catalog,
      )} (priority ${priority ?? 0}).`,
      evidence: {
        cells: [
          cell('Fits on', 'no node', 'failed'),
          cell('PriorityClass', priorityClass ?? 'none'),
          cell('So it deletes', losers),
          cell('And reserves', listed(distinct(all.map(({ node }) => node)).sort())),
        ],
      },
      note:
        violations > 0
          ? 'This breaks a PodDisruptionBudget. Preemption respects budgets only when it can.'
          : 'Only pods of lower priority can be preempted. They still get their grace period.',
      messages: [
        ...watchBefore(tree, span),
        messageOf(tree, writes[0]?.request ?? span, `preempt ${losers}`, 'preempt'),
      ],
    };
  },
});
