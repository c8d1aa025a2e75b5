// Writes a value that Apply would change as `old → new`, with the new part in blue.
import type { Card, ValueChange } from '../diagram-types.ts';
import { DESCRIBED, LARGE_PILL, podRowsIn } from '../layout/card-sizes.ts';
import type { PlacedCard } from '../layout-types.ts';
import type { Ink } from './inks.ts';
import { difference, type Run } from './words.ts';

/** The outline of an object, a tag or a line that only a draft has. */
export const DRAFT_DASHES = '5 4';

const NAMES: Readonly<Record<ValueChange['field'], string>> = {
  replicas: 'replicas ',
  image: 'image ',
  selector: 'selector ',
  labels: 'labels ',
  type: 'type ',
  facts: '',
};

export function changeOf({ changes }: Card, field: ValueChange['field']): ValueChange | undefined {
  return changes?.find((change) => change.field === field);
}

/** For a hover and for a screen reader. */
export function changeText({ field, from, to }: ValueChange): string {
  return `Apply would change ${NAMES[field]}${from} to ${to}`;
}

export function newValue(text: string, ink: Ink = 'link'): Run {
  return { text: ` → ${text}`, ink, face: 'strong' };
}

/** The longest first: `nginx:1.27 → 1.28`, then `1.27 → 1.28`, then `→ 1.28`. */
export function changeRuns({ from, to }: ValueChange, ink: Ink = 'link'): readonly (readonly Run[])[] {
  const [shared, differs, end] = difference(to, from);
  const old = (text: string): Run => ({ text, face: 'mono' });
  // The fact of a Service may have an arrow of its own: `port 80 → 8080`.
  if (`${from}${to}`.includes('→')) {
    const next: Run = { text: to, ink, face: 'strong' };
    return [[{ text: `${from} becomes `, ink: 'muted' }, next], [next]];
  }
  const next = newValue(differs + end, ink);
  return [[old(from), next], [old(from.slice(shared.length)), next], [{ ...next, text: next.text.trimStart() }]];
}

/** The wordings, the longest first, of each change that the card has no place for. They stand beside it. */
export function changesBeside(card: Card, box: PlacedCard): readonly (readonly (readonly Run[])[])[] {
  return (card.changes ?? [])
    .filter((change) => !isInside(change, box))
    .map((change) => {
      const wordings = changeRuns(change);
      const name: Run = { text: NAMES[change.field], ink: 'muted' };
      return [[name, ...(wordings[0] ?? [])], ...wordings];
    });
}

function isInside({ field }: ValueChange, box: PlacedCard): boolean {
  if (field === 'selector') return box.form === 'pill' && box.height >= LARGE_PILL.height;
  if (box.form !== 'card') return false;
  return field === 'image' ? box.height >= DESCRIBED.card : field === 'replicas' && podRowsIn(box) > 0;
}
