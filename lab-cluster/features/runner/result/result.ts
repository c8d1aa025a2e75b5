// Turns the findings of a run into its result. Every command and Apply Folder decide here, so they can't disagree.
import { listed } from '../../../base/text/phrases.ts';
import { type Finding, isQuestion, type LedgerEntry } from './ledger.ts';

export type Outcome = 'passed' | 'failed' | 'not-judged';

export interface RunResult {
  readonly outcome: Outcome;
  readonly title: 'Broken' | 'Open questions' | 'The wiring holds' | 'It runs';
  /** A sentence that says what a pass doesn't prove, or ''. */
  readonly caveat: string;
}

/** The part of the findings that decides the result. */
export interface Evidence {
  readonly failures: readonly unknown[];
  readonly ledger: readonly (Pick<LedgerEntry, 'type'> & Pick<Finding, 'objects'>)[];
}

export const EXIT_CODES: Readonly<Record<Outcome, 0 | 1 | 2>> = { passed: 0, failed: 1, 'not-judged': 2 };

export function resultOf({ failures, ledger }: Evidence): RunResult {
  if (failures.length > 0) return { outcome: 'failed', title: 'Broken', caveat: '' };
  if (ledger.some(isQuestion)) return { outcome: 'not-judged', title: 'Open questions', caveat: '' };
  const assumed = ledger.filter(({ type }) => type !== 'need');
  if (assumed.length === 0) return { outcome: 'passed', title: 'It runs', caveat: '' };
  return { outcome: 'passed', title: 'The wiring holds', caveat: caveatAbout(assumed) };
}

function caveatAbout(assumed: Evidence['ledger']): string {
  const owners = assumed.flatMap(({ type, objects }) => (type === 'code-not-run' ? objects : []));
  const titles = [...new Set(owners.map(({ kind, name }) => `${kind} ${name}`))];
  return titles.length > 0
    ? `kubelab didn't run the code of ${listed(titles)}.`
    : 'Some parts were assumed or left out.';
}
