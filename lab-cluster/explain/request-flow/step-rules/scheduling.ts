// The scheduler chooses a node for a pod. Of pods with the same rules, the step shows the one that had the least
// choice.
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { readsAlike } from '../../../base/sim/decision.ts';
import { listed } from '../../../base/text/phrases.ts';
import { requestedResources, requestsText } from '../../../pictures/architecture/subjects/scheduling-record.ts';
import { type Act, type Acts, defineStepRule } from '../step-rule.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { schedulingSubject } from '../placement/node-room.ts';
import { placementEvidence } from '../placement/node-table.ts';
import { isOnlyNodeWithRoom, nodeNoun } from '../placement/room-words.ts';
import { nodeTermsText } from '../placement/obstacles.ts';
import { choiceWords } from '../placement/placement-reason.ts';
import { placementOf, placementRules, schedulerInput } from '../placement/placement.ts';
import type { SpanTree, Write } from '../span-tree.ts';
import { distinct, nameOf, say, strong } from '../wording.ts';
import { podPlaced } from '../../../components/scheduler/decisions.ts';

export const scheduling = defineStepRule({
  find(span, tree) {
    const facts = tree.facts(span, podPlaced);
    if (facts === undefined) return undefined;
    // A pod that waits for a claim first gets its nominatedNodeName, which does not bind it.
    const writes = tree.writes(span).filter(({ request }) => request.object !== `${span.object}/status`);
    const input = schedulerInput(tree, span);
    return [
      {
        span,
        topic: input ? `${placementRules(input.pod.pod)} ${input.nominatedNode === facts.node}` : '',
        writes: writes.slice(0, 1),
      },
    ];
  },
  describe(acts, tree) {
    const nodeOf = (act: Act): string => tree.facts(act.span, podPlaced)?.node ?? '';
    const { act, placement, because, choices, note } = exampleOf(acts, tree);
    const {
      span,
      writes: [write],
    } = act;
    const node = nodeOf(act);
    const count = distinct(acts.map((each) => each.span.object)).length;
    const isBound = write?.object === span.object;
    const labels = isBound ? [`bind pod to ${node}`, 'bind'] : [`choose ${node}`, 'choose'];
    const others = distinct(acts.filter((each) => each.span.object !== span.object).map(nodeOf)).sort();
    const rest = count > 1 && `The ${count === 2 ? 'other pod' : 'others'} went to ${listed(others)}.`;
    const usual =
      write && !isBound
        ? `${reachText(tree, write)}It binds the pod to the node once the claim is ready.`
        : `${roomText(tree, act)}${tree.words(span).decided}.`;
    const pods =
      count === 1 ? `pod ${nameOf(span.object)}` : `${act === acts[0] ? 'the first' : 'one'} of ${count} pods`;
    const subject = placement && schedulingSubject(placement);
    const isOnlyRoom = subject !== undefined && isOnlyNodeWithRoom(subject);
    const link = choices === undefined ? ', because' : `, which fits on ${choices};`;
    const reason = because ? `${link} ${because}` : '';
    const choice = isOnlyRoom ? `, the only ${nodeNoun(subject)} with room for ${pods}` : ` for ${pods}${reason}`;
    return {
      span: span.id,
      sentence: say`The ${strong('scheduler')} chose ${node}${choice}.`,
      ...(because && { change: { about: 'pods', type: 'placed', weight: 'detail' } }),
      ...placementEvidence(placement, subject),
      note: [rest, note].filter(Boolean).join(' ') || usual,
      messages: [
        ...watchBefore(
          tree,
          span,
          ...(tree.get(span.cause)?.object === span.object ? ['pod without a node', 'new pod'] : []),
        ),
        messageOf(tree, write?.request ?? span, ...labels),
      ],
    };
  },
});

/** Empty unless the write reserves a volume that only some nodes can reach. */
function reachText(tree: SpanTree, write: Write): string {
  const volume = write.object.startsWith('persistentvolumes/')
    ? tree.versions<PersistentVolume>(write).after
    : undefined;
  const terms = volume?.spec.nodeAffinity?.required?.nodeSelectorTerms;
  return terms ? `It follows the nodeAffinity of volume ${nameOf(write.object)} ${nodeTermsText(terms)}. ` : '';
}

/** Empty for a pod without requests. */
function roomText(tree: SpanTree, { span }: Act): string {
  const { milliCpu = 0, memoryBytes = 0 } = schedulerInput(tree, span)?.pod ?? {};
  const pod = { requests: { cpu: milliCpu, memory: memoryBytes } };
  const amounts = requestsText(pod, requestedResources(pod));
  return amounts && `A node fits if it has room for the requests, ${amounts}; limits do not count. `;
}

/** Rules about other pods, such as anti-affinity, do not restrict the first pod. */
function exampleOf(acts: Acts, tree: SpanTree) {
  const explained = (act: Act) => {
    const placement = placementOf(tree, act.span);
    return { act, placement, ...(placement && choiceWords(placement)) };
  };
  const first = explained(acts[0]);
  if (acts.length === 1) return first;
  const choices = ({ span }: Act): number => tree.facts(span, podPlaced)?.feasible ?? 0;
  const later = explained(acts.slice(1).reduce((least, act) => (choices(act) < choices(least) ? act : least)));
  return later.because === undefined || readsAlike(later.because, first.because) ? first : later;
}
