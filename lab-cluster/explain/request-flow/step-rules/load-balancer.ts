// The cloud controller orders, changes or deletes the load balancer of a Service.
import type { Service } from '../../../api/core/service/types.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { defineStepRule, resultUs } from '../step-rule.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { endOf, type SpanTree } from '../span-tree.ts';
import { cell, code, durationText, nameOf, say, titleOfAll } from '../wording.ts';
import { counted } from '../../../base/text/phrases.ts';
import { decisionCells } from './observed.ts';
import { balancerDeleted, balancerEnsured } from '../../../components/cloud/decisions.ts';

export const loadBalancer = defineStepRule({
  role: 'aside',
  find(span, tree) {
    const ensured = tree.facts(span, balancerEnsured);
    const deleted = tree.facts(span, balancerDeleted);
    if (ensured === undefined && deleted === undefined) return undefined;
    return [
      {
        span,
        topic: ensured ? `ensure ${ensured.isNew}` : `delete ${deleted?.type}`,
        writes: tree.writes(span).slice(-1),
      },
    ];
  },
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    const facts = tree.facts(span, balancerEnsured);
    const { because, note } = tree.words(span);
    const actor = actorOf(tree, span);
    const order = orderOf(tree, span) ?? span;
    const services = titleOfAll(
      acts.map((act) => act.span.object),
      tree.source.catalog,
    );
    const common = { actors: [actor, { part: 'balancer' }], name: 'Cloud' } as const;
    if (facts === undefined)
      return {
        ...common,
        sentence: say`${subjectOf(actor)} deleted the load balancer of ${services}${because ? `, because ${because}` : ''}.`,
        evidence: { cells: decisionCells(tree, span) },
        note,
        messages: [...watchBefore(tree, span), messageOf(tree, order)],
      };
    const { ip: address, nodePort: port, isNew } = facts;
    const nodes = counted(facts.nodes, 'node');
    const labels = [`Service ${nameOf(span.object)} has the address ${address}`, `address ${address}`, 'address'];
    const balanced = tree.source
      .listAt<Service>('services', span.endUs)
      .filter(({ spec }) => spec.type === 'LoadBalancer');
    return {
      ...common,
      // The diagram can hold back a single address until this step. Of several, it shows only the count.
      ...(balanced.length > 1 || !isNew ? { shownUs: resultUs(acts[0]) } : { address }),
      sentence: say`${subjectOf(actor)} ${isNew ? 'got a load balancer for' : 'updated the load balancer of'} ${/^\d/.test(services) ? 'each of ' : ''}${services}.`,
      evidence: {
        cells: [
          cell('Wanted', code('type: LoadBalancer')),
          cell('Address', code(address)),
          cell('Sends to', port ? `port ${port} of ${nodes}` : nodes),
        ],
      },
      note: `The cloud took ${durationText(endOf(order) - order.startUs)}. The other components did not wait for it.`,
      messages: [messageOf(tree, writes[0]?.request ?? order, ...labels)],
    };
  },
});

function orderOf(tree: SpanTree, span: SpanRow): SpanRow | undefined {
  return tree.children(span, 'request').find(({ object, code }) => object.startsWith('load-balancers/') && code < 400);
}
