// Checks a painted picture without a browser: nothing covers a text, no text leaves its box, and notes lie in free
// space.
import { BoxIndex, grown, overlaps } from '../layout/boxes.ts';
import { contains } from './geometry.ts';
import type { PaintedText, Part } from './scene.ts';

/** Boxes may touch by this much. */
const SLACK = 0.5;

/** One sentence for each fault. */
export function audit(parts: readonly Part[]): readonly string[] {
  const solids = new BoxIndex<Part>();
  const texts = new BoxIndex<readonly [PaintedText, Part]>();
  for (const part of parts) {
    for (const box of part.solids) solids.add(box, part);
    for (const text of part.texts) texts.add(text.box, [text, part]);
  }
  const ofTexts = parts.flatMap((part) =>
    part.texts.flatMap((own) => {
      const box = grown(own.box, -SLACK);
      const others = [
        ...[...texts.overlapping(box)].flatMap(([text, owner]) =>
          text === own ? [] : [`"${text.text}" of ${owner.key}`],
        ),
        ...[...solids.overlapping(box)].flatMap((owner) => (owner === part ? [] : [owner.key])),
      ];
      return [...faultsWithin(part, own), ...others.map((other) => `overlaps ${other}`)].map(
        (fault) => `"${own.text}" of ${part.key} ${fault}`,
      );
    }),
  );
  return [...new Set([...ofTexts, ...parts.flatMap((part) => covered(part, solids))])];
}

/** The first solid of a card is its body, and the others are its marks. */
function faultsWithin({ role, solids }: Part, text: PaintedText): readonly string[] {
  const box = grown(text.box, -SLACK);
  const home = solids.findLast((solid) => contains(solid, box));
  if (home === undefined) return ['leaves its box'];
  return role === 'card' && solids.slice(1).some((mark) => mark !== home && overlaps(mark, box))
    ? ['lies under a mark of its card']
    : [];
}

/** The leader of a note may cross a line, so only its first solid, the balloon, counts. */
function covered(part: Part, solids: BoxIndex<Part>): readonly string[] {
  const { key, role } = part;
  const covering = role === 'card' ? part.solids : role === 'note' || role === 'caption' ? part.solids.slice(0, 1) : [];
  const others = covering.flatMap((box) => [...solids.overlapping(grown(box, -2))]);
  return others
    .filter((other) => other !== part && (role !== 'card' || other.role === 'card'))
    .map((other) => `${key} covers ${other.key}`);
}
