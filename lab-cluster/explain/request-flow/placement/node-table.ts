// Shows a scheduling decision as the evidence of a card: filter and score of the best nodes.
import type { SchedulingSubject } from '../../../pictures/architecture/subjects/scheduling-record.ts';
import { roomCells } from './room-words.ts';
import type { EvidenceRow } from '../../../pictures/flow-types.ts';
import type { StepDraft } from '../step-rule.ts';
import { brief, cell } from '../wording.ts';
import { type JudgedNode, type Placement, weakestScore } from './placement.ts';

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

/** A decision with a subject is told by its amounts and refusals. "Explain" has its scores. */
export function placementEvidence(
  placement: Placement | undefined,
  subject: SchedulingSubject | undefined,
): Pick<StepDraft, 'evidence' | 'scores' | 'subject'> {
  const table = nodeTable(placement);
  return subject ? { ...table, evidence: { cells: roomCells(subject) }, subject } : table;
}

function nodeTable(placement: Placement | undefined): Pick<StepDraft, 'evidence' | 'scores'> {
  const { nodes = [], best } = placement ?? {};
  if (nodes.length === 0)
    return { evidence: { cells: [cell('Nodes to check', placement ? 'none' : 'no longer in the trace')] } };
  const rank = (each: JudgedNode): number =>
    each === best ? 1e9 : each.feasible ? each.total : each.obstacle?.isUsual ? -2 : -1;
  const shown = nodes.toSorted((one, other) => rank(other) - rank(one)).slice(0, 3);
  // The scheduler does not score a single candidate.
  const isScored = nodes.filter(({ feasible }) => feasible).length > 1;
  const rowOf = (each: JudgedNode): EvidenceRow => {
    const score =
      each.feasible && best
        ? [{ value: [String(each.total)], share: each.total / (best.total || 1) }, { value: [remark(each, best)] }]
        : [{ value: [] }, { value: [] }];
    const filter = each.feasible
      ? ({ value: ['fits'], mark: 'passed' } as const)
      : ({ value: [brief(each.obstacle?.short ?? '', isScored ? 28 : 56)], mark: 'failed' } as const);
    return {
      cells: [{ value: [each.node] }, filter, ...(isScored ? score : [])],
      ...(each === best && { isChosen: true }),
    };
  };
  return {
    evidence: {
      columns: [
        nodes.length > 3 ? `3 of ${nodes.length} nodes` : 'Node',
        'Filter: can it run there?',
        ...(isScored ? ['Score: how good?', ''] : []),
      ],
      rows: shown.map(rowOf),
    },
    scores: nodes.map(({ node, feasible, total }) => ({
      node,
      ...(feasible && isScored && { score: total }),
      ...(node === best?.node && { isChosen: true }),
    })),
  };
}

function remark(candidate: JudgedNode, best: JudgedNode): string {
  if (candidate.total === best.total) return candidate === best ? 'chosen' : 'equally good';
  return DRAWBACKS[weakestScore(candidate, best)] ?? 'lower score';
}
