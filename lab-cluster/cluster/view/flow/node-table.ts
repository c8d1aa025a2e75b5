// Shows a scheduling decision as the evidence of a card: filter and score of the best nodes.
import type { EvidenceRow } from '../../../clients/drawing/flow-types.ts';
import type { SchedulerTable } from '../../../components/scheduler/table-types.ts';
import type { SpanRow } from '../picture-types.ts';
import type { StepDraft } from './card.ts';
import type { SpanTree } from './span-tree.ts';
import { brief, cell } from './wording.ts';

type Candidate = SchedulerTable['nodes'][number];

/** What a lower score of each plugin means. */
const DRAWBACKS: Readonly<Record<string, string>> = {
  NodeResourcesFit: 'less room',
  NodeResourcesBalancedAllocation: 'less balanced',
  PodTopologySpread: 'has similar pods',
  ImageLocality: 'lacks the image',
  TaintToleration: 'has a taint',
  NodeAffinity: 'not preferred',
  InterPodAffinity: 'pod affinity',
};

export function nodeTable({ source }: SpanTree, decision: SpanRow): Pick<StepDraft, 'evidence' | 'scores'> {
  const { nodes: all = [], chosen = '', message = '' } = source.schedulerTable(source.detail(decision.id)) ?? {};
  // The scheduler looks at only some nodes of a large cluster, and at one for a DaemonSet's pod.
  const nodes = all.filter(({ verdicts }) => verdicts.some(({ phase }) => phase === 'Filter'));
  if (nodes.length === 0) return { evidence: { cells: [cell('Result', brief(message.replace(/\. .*/, '') || decision.decided, 140))] } };
  const best = nodes.find(({ node }) => node === chosen);
  const rank = (each: Candidate): number => (each === best ? 1e9 : each.feasible ? each.total : reasonOf(each).includes('taint') ? -2 : -1);
  const shown = nodes.toSorted((one, other) => rank(other) - rank(one)).slice(0, 3);
  // The scheduler does not score a single candidate.
  const isScored = nodes.filter(({ feasible }) => feasible).length > 1;
  const rowOf = (each: Candidate): EvidenceRow => {
    const score =
      each.feasible && best
        ? [{ value: [String(each.total)], share: each.total / (best.total || 1) }, { value: [remark(each, best)] }]
        : [{ value: [] }, { value: [] }];
    const filter = each.feasible
      ? ({ value: ['fits'], mark: 'passed' } as const)
      : ({ value: [brief(reasonOf(each), isScored ? 28 : 56)], mark: 'failed' } as const);
    return { cells: [{ value: [each.node] }, filter, ...(isScored ? score : [])], ...(each === best && { isChosen: true }) };
  };
  return {
    evidence: {
      columns: [
        nodes.length > 3 ? `3 of ${nodes.length} nodes` : 'Node',
        'Filter: can it run there?',
        ...(isScored ? ['Score: how good?', ''] : []),
      ],
      rows: shown.sort((one, other) => one.node.length - other.node.length || (one.node < other.node ? -1 : 1)).map(rowOf),
    },
    scores: nodes.map(({ node, feasible, total }) => ({
      node,
      ...(feasible && isScored && { score: total }),
      ...(node === chosen && { isChosen: true }),
    })),
  };
}

function reasonOf({ verdicts }: Candidate): string {
  const reason = verdicts.find(({ passed }) => passed === false)?.reason ?? '';
  return reason
    .replace('node(s) were unschedulable', 'cordoned')
    .replace(/^node\(s\) had untolerated taint.*/, 'untolerated taint')
    .replace(/^node\(s\) (?:had )?/, '')
    .replaceAll('Insufficient', 'too little free')
    .replace(/\bcpu\b/, 'CPU');
}

function remark(candidate: Candidate, best: Candidate): string {
  if (candidate.total === best.total) return candidate === best ? 'chosen' : 'equally good';
  const scoreOf = ({ verdicts }: Candidate, name: string): number =>
    verdicts.find(({ plugin, phase }) => plugin === name && phase === 'Score')?.score ?? 0;
  const loss = (plugin: string): number => scoreOf(best, plugin) - scoreOf(candidate, plugin);
  const [worst = ''] = best.verdicts.map(({ plugin }) => plugin).sort((one, other) => loss(other) - loss(one));
  return DRAWBACKS[worst] ?? 'lower score';
}
