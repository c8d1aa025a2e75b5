// Reads the traffic of the last 60 seconds: which calls fail, and which of them lead to a problem.
import type { Card, Diagram, Line, LineTraffic, Problem, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import { isCall } from '../../lab-cluster/pictures/line-key.ts';
import { count, plural } from './format.ts';

export interface FailingCall extends LineTraffic {
  readonly from: Card;
  readonly to: Card;
}

/**
 * The calls with most failures come first. A Service only passes calls on, so its line to the pods does not count
 * again.
 */
export function failingCalls({ cards, lines }: Diagram, traffic: Traffic): readonly FailingCall[] {
  const byKey = new Map(cards.map((card) => [card.key, card]));
  return lines
    .flatMap((line) => {
      const [counts, from, to] = [traffic[line.key], byKey.get(line.from), byKey.get(line.to)];
      return counts && counts.failed > 0 && isCall(line) && from && to ? [{ ...counts, from, to }] : [];
    })
    .toSorted((a, b) => b.failed - a.failed);
}

/** The failing calls that end where the problem is, and the failing calls to their callers. */
export function affectedCalls(diagram: Diagram, traffic: Traffic, problem: Pick<Problem, 'line' | 'card'>) {
  const failing = failingCalls(diagram, traffic);
  const line = diagram.lines.find(({ key }) => key === problem.line);
  const targets = line?.role === 'selects' ? [line.from] : withServices(diagram, line?.from ?? problem.card ?? '');
  const isOnLine = line !== undefined && isCall(line);
  const direct = failing.filter(({ from, to }) =>
    isOnLine ? from.key === line.from && to.key === line.to : targets.includes(to.key),
  );
  const all = new Set(direct);
  const visited = new Set<string>();
  // A set also iterates over what is added meanwhile.
  for (const { from } of all) {
    if (visited.has(from.key)) continue;
    visited.add(from.key);
    const ends = withServices(diagram, from.key);
    for (const call of failing.filter(({ to }) => ends.includes(to.key))) all.add(call);
  }
  return { direct, all: [...all] };
}

/** The key of a card, and those of the Services that select it. */
export function withServices({ lines }: Diagram, key: string): readonly string[] {
  return [key, ...lines.filter(({ role, to }) => role === 'selects' && to === key).map(({ from }) => from)];
}

export function callText({ evidence, label, isAssumed }: Line, counts: LineTraffic | undefined): string {
  const why = isAssumed ? ` Assumed, because ${label || 'a setting'} names it.` : '';
  if (counts !== undefined) {
    const { total, failed, early } = counts;
    const start = early ? `The Service refused ${plural(early, 'call')} while its pods were starting.` : '';
    const rest =
      failed > 0 ? failureText(counts) : `${plural(total, 'call')}${early ? ' since then' : ''}, none failed.`;
    return `${start} ${total > 0 ? rest : ''}`.trim() + why;
  }
  return evidence === 'named' ? `No calls. Only ${label || 'a setting'} names it.` : 'No calls.';
}

/** `All 600 calls were refused.` */
export function failureText(
  { total, failed, failure }: Pick<LineTraffic, 'total' | 'failed' | 'failure'>,
  between = '',
): string {
  const calls =
    total === 1
      ? 'The only call'
      : failed === total
        ? `All ${count(total)} calls`
        : `${count(failed)} of ${count(total)} calls`;
  const subject = between === '' ? calls : `${calls} ${between}`;
  if (failure === 'refused') return `${subject} ${failed === 1 ? 'was' : 'were'} refused.`;
  if (failure === 'timed out') return `${subject} timed out.`;
  return failure.startsWith('status ')
    ? `${subject} got ${failure}.`
    : `${subject} failed${failure === '' ? '' : `: ${failure}`}.`;
}
