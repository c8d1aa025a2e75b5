// A flow as lines for a terminal. `npm start`, `kubelab run` and `kubelab flow` all print these.
import { wrappedRows } from '../base/text/wrapped-rows.ts';
import type { Evidence, EvidenceCell, Flow, FlowStep } from './flow-types.ts';
import { sentenceText } from './sequence/texts.ts';

interface Piece {
  readonly text: string;
  readonly tone: 'plain' | 'faint' | 'strong' | 'actor' | 'bad';
}

interface Options {
  /** Default: lines are not wrapped. */
  readonly columns?: number | undefined;
  /** Adds the evidence and the note of each step. */
  readonly hasDetails?: boolean;
  /** Begins with what has changed. */
  readonly hasHeadline?: boolean;
  /** Prints the routine opening as one step. */
  readonly isFolded?: boolean;
}

const MARKS = { passed: '✓ ', failed: '✗ ', skipped: '– ', none: '' };
const MAX_FURTHER_CHANGES = 4;
const MIN_TEXT_COLUMNS = 20;

export function flowLines(
  flow: Flow,
  { columns = Infinity, hasDetails = false, hasHeadline = false, isFolded = false }: Options,
): readonly (readonly Piece[])[] {
  const { title, startUs } = flow;
  const opening = isFolded ? flow.opening : undefined;
  const steps = opening ? [opening, ...flow.steps.slice(opening.number)] : flow.steps;
  // A step sums up spans that lie milliseconds apart, so a finer time would fit only one of them.
  const times = steps.map(({ atUs, ownUs = atUs }) => `${((ownUs - startUs) / 1_000_000).toFixed(1)} s`);
  const blank = ' '.repeat(Math.max(0, ...times.map(({ length }) => length)));
  const hang = (first: string, below: string, body: readonly Piece[]): readonly (readonly Piece[])[] =>
    wrappedRows(body, Math.max(MIN_TEXT_COLUMNS, columns - first.length)).map((row, index) => [
      { text: index === 0 ? first : below, tone: 'faint' },
      ...row,
    ]);
  const lines = steps.flatMap((step, index) => {
    const isLast = index === steps.length - 1;
    const below = `${blank} ${isLast ? ' ' : '│'}  `;
    const details =
      step === opening
        ? [`--all shows these ${step.number} steps.`]
        : [step.caveat, ...(hasDetails ? [...evidenceLines(step.evidence), step.note] : [])];
    return [
      ...hang(`${times[index]?.padStart(blank.length)} ${isLast ? '└' : '├'}─ `, below, piecesOf(step, hasDetails)),
      ...details.flatMap((text) => (text ? hang(`${below}  `, `${below}  `, [{ text, tone: 'faint' }]) : [])),
    ];
  });
  const bar = `${blank} │ `;
  const lead = hasHeadline && steps.length > 1 ? headlineRows(flow).flatMap((row) => hang(bar, bar, row)) : [];
  const gap = lead.length > 0 ? [[{ text: bar.trimEnd(), tone: 'faint' } as const]] : [];
  return [...hang(`${blank} ● `, bar, [{ text: title, tone: 'strong' }]), ...lead, ...gap, ...lines];
}

function headlineRows({ headline, changes = [] }: Flow): readonly (readonly Piece[])[] {
  if (headline === undefined) return [];
  const further = changes.filter(({ isInHeadline }) => !isInHeadline).slice(0, MAX_FURTHER_CHANGES);
  const details = [headline.caveat ?? [], further.map(({ sentence }) => `Also: ${sentenceText(sentence)}`)].flat();
  return [piecesOf(headline, true), ...details.map((text) => [{ text, tone: 'faint' } as const])];
}

/** One line for all cells, or one for each row of a table. */
export function evidenceLines(evidence: Evidence): readonly string[] {
  const rows: readonly (readonly EvidenceCell[])[] =
    'cells' in evidence
      ? [evidence.cells]
      : evidence.rows.map(({ cells }) =>
          cells.map((cell, index) => ({ ...cell, title: evidence.columns[index] ?? '' })),
        );
  const textsOf = ({ title, count, value, mark }: EvidenceCell): readonly string[] => {
    const text = `${count ?? ''} ${sentenceText(value)}`.trim();
    return text === '' && mark === undefined ? [] : [MARKS[mark ?? 'none'] + [title, text].filter(Boolean).join(': ')];
  };
  return rows.flatMap((cells) => cells.flatMap(textsOf).join(' · ') || []);
}

function piecesOf(
  { sentence, summary = sentence, isFailed }: Pick<FlowStep, 'sentence' | 'summary' | 'isFailed'>,
  hasNote: boolean,
): readonly Piece[] {
  const phrase = hasNote ? sentence : summary;
  if (isFailed) return [{ text: `✗ ${sentenceText(phrase)}`, tone: 'bad' }];
  return phrase.map((part) => ({
    text: sentenceText([part]),
    tone: typeof part === 'object' && 'strong' in part ? 'actor' : 'plain',
  }));
}
