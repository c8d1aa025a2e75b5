// The node lifecycle controller taints a node, and the taint eviction controller judges its pods.
import { wordsOf } from '../../../base/sim/decision.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { defineStepRule } from '../step-rule.ts';
import { describeDecision } from './observed.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { cell, countCell, distinct, say, titleOfAll } from '../wording.ts';
import { taintJudged, taintList, taintsChanged } from '../../../components/controllers/nodes/decisions.ts';

export const nodeTaint = defineStepRule({
  find(span, tree) {
    const facts = tree.facts(span, taintsChanged);
    return (
      facts && [
        {
          span,
          topic: `${facts.added.map(({ key }) => key).join()} ${facts.added.length === 0 && taintList(facts.removed)}`,
          writes: tree.writes(span).filter(({ object }) => object === span.object),
          isMinor: facts.added.length === 0,
        },
      ]
    );
  },
  describe(acts, tree) {
    const all = acts.flatMap(({ span }) => tree.facts(span, taintsChanged) ?? []);
    const { node = '', ready, markedPods = 0 } = all[0] ?? {};
    const own = all.filter((facts) => facts.node === node);
    const added = own.flatMap((facts) => facts.added);
    const words = wordsOf(
      taintsChanged({ node, ready, markedPods, added, removed: own.flatMap(({ removed }) => removed) }),
    );
    if (added.length === 0) return describeDecision(acts, tree, { ...words, arrow: `untaint ${node}` });
    const evicts = added.some(({ effect }) => effect === 'NoExecute');
    const note = `NoSchedule keeps new pods away.${evicts ? ' NoExecute also evicts running pods.' : ''}`;
    return {
      ...describeDecision(acts, tree, { ...words, note, arrow: `taint ${node}` }),
      evidence: { cells: [cell('Node', node), cell('So it adds', taintList(added))] },
    };
  },
});

export const taintEviction = defineStepRule({
  find(span, tree) {
    const facts = tree.facts(span, taintJudged);
    if (facts === undefined) return undefined;
    const { taints, seconds, isEvicted } = facts;
    if (!isEvicted) {
      const isLast = tree.workOn(span.object, span).findLast((each) => tree.facts(each, taintJudged)) === span;
      // DaemonSets tolerate the taints of failed and starting nodes for ever.
      const isRoutine = seconds === 'forever' && taints.every(({ key }) => key.startsWith('node.kubernetes.io/'));
      if (!isLast || isRoutine || span.object.includes('/kube-system/')) return [];
    }
    return [
      {
        span,
        topic: `${isEvicted} ${seconds} ${taintList(taints)}`,
        writes: tree.writes(span).filter(({ verb }) => verb === 'delete'),
      },
    ];
  },
  describe(acts, tree) {
    const [{ span, writes }] = acts;
    const { taints = [], seconds = 0, isEvicted = false } = tree.facts(span, taintJudged) ?? {};
    const pods = distinct(acts.map((act) => act.span.object));
    const title = titleOfAll(pods, tree.source.catalog);
    const [accept, refuse] =
      pods.length === 1 ? ['it tolerates', 'it does not tolerate'] : ['they tolerate', 'they do not tolerate'];
    const time = seconds === 'forever' || seconds === 0 ? '' : ` for ${isEvicted ? 'only ' : ''}${seconds} s`;
    const verb = isEvicted ? 'delete' : 'keep';
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} ${isEvicted ? 'deleted' : 'keeps'} ${title}, because ${seconds === 0 ? refuse : accept} ${taintList(taints)}${time}.`,
      evidence: {
        cells: [
          cell('Taint', taintList(taints)),
          cell(
            'Tolerated',
            seconds === 0 ? 'not at all' : seconds === 'forever' ? 'without a limit' : `for ${seconds} s`,
          ),
          countCell(`So it ${verb}s`, pods.length, 'pod'),
        ],
      },
      note:
        time === ''
          ? 'A NoExecute taint evicts a pod at once, unless the pod tolerates it.'
          : `${isEvicted ? 'That time is up' : 'The eviction follows after that time'}. A pod sets it with tolerationSeconds.`,
      messages: [...watchBefore(tree, span), messageOf(tree, writes[0]?.request ?? span, `${verb} ${title}`, verb)],
    };
  },
});
