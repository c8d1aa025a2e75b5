// Lists each single message of a flow with the number of its step, for the unfolded sequence diagram.
import type { SpanId } from '../../base/sim/sim.ts';
import type { Flow, FlowStep } from '../../pictures/flow-types.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { messageOf } from './messages.ts';
import { isWork, type SpanTree } from './span-tree.ts';

/** `arrows` are the spans to draw. A message that belongs to no step gets the number 0. */
export function everyMessageOf(
  tree: SpanTree,
  arrows: readonly SpanRow[],
  steps: readonly FlowStep[],
): NonNullable<Flow['everyMessage']> {
  const numbers = new Map<SpanId, number>();
  for (const { number, spans, messages } of steps) {
    const watches = spans.map((id) => tree.get(id)?.cause ?? 0).filter((id) => tree.get(id)?.kind === 'watch');
    for (const id of [...spans, ...watches, ...messages.map(({ span }) => span)])
      if (!numbers.has(id)) numbers.set(id, number);
  }
  const inherited = (span: SpanRow): number | undefined =>
    span.kind === 'watch' || isWork(span) ? undefined : numbers.get(span.cause);
  // The gates and etcd's write of the first request are steps, so they keep their own arrows.
  const opening = steps.flatMap(({ number, messages }) =>
    messages
      .filter(({ span }) => /^(?:serve|commit|input)$/.test(tree.get(span)?.kind ?? ''))
      .map((each) => ({ ...each, step: number })),
  );
  const all = arrows
    .filter(({ id }) => !opening.some(({ span }) => span === id))
    .map((span) => {
      const { revision, ...message } = messageOf(tree, span);
      const isShown = revision === undefined || opening.some((each) => each.revision === revision);
      return { ...message, ...(!isShown && { revision }), step: numbers.get(span.id) ?? inherited(span) ?? 0 };
    });
  return [...all, ...opening].sort((one, other) => one.timeUs - other.timeUs || one.span - other.span);
}
