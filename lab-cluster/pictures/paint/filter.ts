// Which cards match the text of the filter.
import type { Card } from '../diagram-types.ts';

/** Every card matches an empty text. */
export function matchesFilter(card: Card, text: string): boolean {
  const wanted = text.trim().toLowerCase();
  if (wanted === '') return true;
  const texts = [
    card.name,
    card.kind,
    ...card.labels,
    ...card.facts,
    ...(card.workload?.pods.map((pod) => pod.name) ?? []),
  ];
  return texts.some((one) => one.toLowerCase().includes(wanted));
}
