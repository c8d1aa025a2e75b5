// Computes how a chain of rules that match at random divides the traffic: the share that each rule gets.
import type { Chain } from './netfilter.ts';
import { commentOf } from './netfilter.ts';

export interface ChainShare {
  /** Chain the rule jumps to. */
  readonly target: string;
  /** The text after `-> ` in the rule's comment: the final destination of the traffic. */
  readonly towards: string;
  /** Probability that the rule matches a packet that reaches it; 1 for a rule that always matches. */
  readonly probability: number;
  /** Share of all packets that enter the chain and match this rule. */
  readonly share: number;
}

/** One row for each rule that jumps to a chain and names a destination in its comment, in the order of the rules. */
export function chainShares(chain: Chain): readonly ChainShare[] {
  const rows: ChainShare[] = [];
  let left = 1;
  for (const rule of chain.rules) {
    if (rule.target?.kind === 'choose') {
      const share = 1 / rule.target.verdicts.length;
      for (const { target, comment } of rule.target.verdicts) {
        if (target.kind === 'goto') rows.push({ target: target.chain, towards: comment, probability: share, share });
      }
      continue;
    }
    const comment = commentOf(rule);
    const arrow = comment.lastIndexOf('-> ');
    // Rules of session affinity repeat the choice of an earlier connection.
    if (rule.target?.kind !== 'jump' || arrow < 0 || rule.matches.some(({ kind }) => kind === 'recent')) continue;
    const chance = rule.matches.find((match) => match.kind === 'random');
    const probability = chance?.probability ?? 1;
    rows.push({ target: rule.target.chain, towards: comment.slice(arrow + 3), probability, share: left * probability });
    left *= 1 - probability;
  }
  return rows;
}
