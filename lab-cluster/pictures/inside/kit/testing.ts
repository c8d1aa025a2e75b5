// Checks a painted box without a browser: no text is clipped, covered or too small, and each part can be told from the
// others.
import { grown, overlaps } from '../../layout/boxes.ts';
import { boxAt, contains } from '../../paint/geometry.ts';
import type { Painted } from '../painted-types.ts';

/** One sentence for each fault. */
export function auditBox({ width, height, markup, parts, texts }: Painted): readonly string[] {
  const faults: string[] = [];
  const page = boxAt(0, 0, width, height);
  for (const [index, { text, box, within }] of texts.entries()) {
    const core = grown(box, -0.5);
    if (box.height < 11) faults.push(`"${text}" is smaller than 11 px`);
    if (!contains(page, core)) faults.push(`"${text}" leaves the picture`);
    if (within && !contains(within, core)) faults.push(`"${text}" leaves its box`);
    for (const other of texts.slice(index + 1))
      if (overlaps(core, other.box)) faults.push(`"${text}" overlaps "${other.text}"`);
    for (const part of parts)
      if (overlaps(core, part.box) && !contains(part.box, core))
        faults.push(`"${text}" crosses the edge of ${part.id}`);
  }
  for (const [index, { id, label, box }] of parts.entries()) {
    if (label === '') faults.push(`${id} has no label`);
    if (!contains(page, grown(box, -0.5))) faults.push(`${id} leaves the picture`);
    if (parts.findIndex((part) => part.id === id) < index) faults.push(`${id} is there twice`);
  }
  if (/="[^"<>]*(?:NaN|Infinity|undefined)/.test(markup)) faults.push('an attribute has no proper value');
  return faults;
}
