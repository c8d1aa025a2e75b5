// Finds the fact that decided where a pod went, or why it fits nowhere.
import { shortTaint } from '../../../api/core/node/taint-text.ts';
import type { Taint } from '../../../api/core/node/types.ts';
import { matchesNodeTerm } from '../../../api/core/pod/placement.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Words } from '../../../base/sim/decision.ts';
import { listed } from '../../../base/text/phrases.ts';
import { nodeTermsText, type Obstacle, podTermsText } from './obstacles.ts';
import { type JudgedNode, lacksRoom, type Placement, weakestScore } from './placement.ts';

const MAX_OBSTACLES = 3;

/** `node-1 is cordoned, and node-2 and node-3 lack …`. Undefined if nothing remarkable ruled a node out. */
export function obstaclesText({ nodes, best }: Placement): string | undefined {
  const unusual = nodes.filter(({ obstacle }) => obstacle && !obstacle.isUsual);
  const refused = unusual.length > 0 || best ? unusual : nodes;
  // A pod that asks for the control plane fails at its taint, so that taint counts if the other nodes only lack a
  // label.
  const isNarrowed =
    !best &&
    refused.every(({ verdicts }) =>
      verdicts.some(({ plugin, passed }) => plugin === 'NodeAffinity' && passed === false),
    );
  const groups = new Map<string, { readonly obstacle: Obstacle; readonly names: string[] }>();
  const told = isNarrowed ? nodes : refused;
  // The evidence has the amounts, so nodes that lack different resources share one clause.
  const hasVariedLacks = new Set(told.filter(lacksRoom).map(({ obstacle }) => obstacle?.one)).size > 1;
  for (const each of told) {
    const { node, obstacle: own } = each;
    if (own === undefined) continue;
    const obstacle =
      hasVariedLacks && lacksRoom(each) ? { ...own, one: 'has too little room', many: 'have too little room' } : own;
    const group = groups.get(obstacle.one) ?? { obstacle, names: [] };
    group.names.push(node);
    groups.set(obstacle.one, group);
  }
  const texts = [...groups.values()].map(({ obstacle, names }) => {
    if (obstacle.isOfPod) return obstacle.one;
    const subject =
      names.length < 3 ? listed(names) : `${names.length === nodes.length ? 'all ' : ''}${names.length} nodes`;
    return `${subject} ${names.length === 1 ? obstacle.one : obstacle.many}`;
  });
  return (
    [...texts.slice(0, MAX_OBSTACLES), ...(texts.length > MAX_OBSTACLES ? ['the rest fail other checks'] : [])].join(
      ', and ',
    ) || undefined
  );
}

interface ChoiceWords extends Pick<Words, 'because' | 'note'> {
  /**
   * `44 nodes`. It is set if `because` only rules out other nodes, and so does not explain the choice among those that
   * are left.
   */
  readonly choices?: string | undefined;
}

/** Empty for a pod that could run anywhere and prefers nothing. */
export function choiceWords(placement: Placement): ChoiceWords {
  const { pod, best, nodes, nominatedNode, stored } = placement;
  if (best === undefined) return {};
  if (nominatedNode === best.node)
    return {
      because: 'it had reserved that node for the pod',
      note: 'The pod waited for this node, as its nominatedNodeName showed.',
    };
  const barrier = ({ node }: JudgedNode): Taint | undefined =>
    stored(node)?.spec.taints?.find(({ effect, key }) => effect !== 'PreferNoSchedule' && !key.startsWith('node.'));
  const taint = barrier(best);
  const labels = Object.entries(pod.spec.nodeSelector ?? {}).filter(([key, value]) =>
    nodes.some(({ node }) => stored(node)?.metadata.labels?.[key] !== value),
  );
  const selected =
    labels.length > 0
      ? `that node matches its nodeSelector ${labels.map((pair) => pair.join('=')).join(',')}`
      : undefined;
  const preferred = preferenceOf(placement, best);
  const reasons = [
    selected ?? obstaclesText(placement),
    preferred,
    taint && `the pod tolerates the taint ${shortTaint(taint)}`,
  ];
  const because = reasons.filter(Boolean).join(', and ') || undefined;
  const choices = because && !(selected ?? preferred ?? taint) ? choicesText(placement) : undefined;
  if (nodes.length > 1 && nodes.some((each) => each.feasible && barrier(each)))
    return { because, choices, note: 'A toleration allows a tainted node, but does not attract the pod to it.' };
  if (preferred) return { because, note: 'A preference only changes the score. It rules out no node.' };
  const wishes = nodeWishes(pod);
  const isUnmet =
    wishes.length > 0 &&
    !wishes.some((term) => matchesNodeTerm(term, stored(best.node)?.metadata ?? { name: best.node }));
  return {
    because,
    choices,
    note: isUnmet
      ? `The node does not match ${nodeTermsText(wishes)}, but that affinity is only preferred.`
      : undefined,
  };
}

/** Undefined if only one node fits. In a large cluster, the scheduler stops its search once it has found enough. */
function choicesText({ nodes, loads }: Placement): string | undefined {
  const { length } = nodes.filter(({ feasible }) => feasible);
  return length > 1 ? `${nodes.length < loads().length ? 'at least ' : ''}${length} nodes` : undefined;
}

function nodeWishes({ spec }: Pod) {
  return (
    spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.map(({ preference }) => preference) ??
    []
  );
}

/** A rule of the user that cost another node more points than anything else. */
function preferenceOf({ pod, nodes, stored }: Placement, best: JudgedNode): string | undefined {
  const loser = (plugin: string): JudgedNode | undefined =>
    nodes.find((each) => each.feasible && each.total < best.total && weakestScore(each, best) === plugin);
  const met = nodeWishes(pod).filter((term) =>
    matchesNodeTerm(term, stored(best.node)?.metadata ?? { name: best.node }),
  );
  if (met.length > 0 && loser('NodeAffinity')) return `the pod’s node affinity prefers ${nodeTermsText(met)}`;
  const { affinity, topologySpreadConstraints = [] } = pod.spec;
  const wishes = Object.entries({ near: affinity?.podAffinity, 'away from': affinity?.podAntiAffinity }).flatMap(
    ([where, rules]) => {
      const terms =
        rules?.preferredDuringSchedulingIgnoredDuringExecution?.map(({ podAffinityTerm }) => podAffinityTerm) ?? [];
      return terms.length > 0 ? `${where} pods with ${podTermsText(terms)}` : [];
    },
  );
  if (wishes.length > 0 && loser('InterPodAffinity')) return `the pod prefers to be ${listed(wishes)}`;
  if (topologySpreadConstraints.length > 0 && loser('PodTopologySpread'))
    return 'its topology spread prefers a place with fewer such pods';
  const tainted = loser('TaintToleration');
  return tainted && `${tainted.node} has a PreferNoSchedule taint`;
}
