// Lights the parts of the picture that show one line of a manifest, and finds the part that the user has clicked.
import type { Diagram, Line, PicturePart } from '../diagram-types.ts';
import { grown, overlaps } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';
import { boxAt, rounded } from './geometry.ts';
import { linePartKey, type ShownLine } from './lines.ts';
import { Pen } from './pen.ts';
import type { LitField, Part } from './scene.ts';
import type { Situation } from './situation.ts';

const LIGHT = { stroke: 'link', width: 2 } as const;
/** The room around a text or a tile, which is also where a click counts. */
const MARGIN = 3;

/** The first field is that of the line, and the others are its partners. */
export function litParts(situation: Situation, cards: readonly Part[], lines: readonly ShownLine[]): readonly Part[] {
  const { lit: [own, ...partners] = [] } = situation;
  if (own === undefined) return [];
  const pen = new Pen(situation.measure);
  const links = lines.filter(({ line }) => {
    const ends = [line.from, line.to];
    const isSelector = own.part === 'labels' && line.role === 'selects' && line.from === own.object;
    return isSelector || (ends.includes(own.object) && partners.some((each) => isOtherEnd(each, own, ends)));
  });
  for (const { trunk, branches } of links)
    for (const path of [trunk, ...branches.map((branch) => branch.path)]) pen.path(rounded(path, 7), LIGHT);
  for (const field of [own, ...partners]) {
    const boxes = boxesOf(field, cards);
    // At a level of less detail, the card stands for what it doesn't show. A lit line says enough about a partner.
    const isWhole = boxes.length === 0 && field === own && (own.part !== 'line' || links.length === 0);
    const body = isWhole ? situation.placed.get(field.object) : undefined;
    for (const box of boxes) pen.rect(grown(box, MARGIN), 6, LIGHT);
    if (body !== undefined) pen.rect(grown(body, 4), body.form.endsWith('pill') ? body.height / 2 + 4 : 11, LIGHT);
  }
  return [pen.part({ key: 'lit', role: 'decoration' })];
}

function isOtherEnd({ object }: LitField, own: LitField, ends: readonly string[]): boolean {
  return object !== own.object && ends.includes(object);
}

function boxesOf({ object, part }: LitField, cards: readonly Part[]): readonly Box[] {
  if (part === 'tag')
    return cards.flatMap(({ targets }) => targets.filter(({ key }) => key === object).map(({ box }) => box));
  const { fields = [] } = cards.find((card) => card.object === object) ?? {};
  return fields.filter((field) => field.part === part).map(({ box }) => box);
}

/** A pod's label lies within its row, so the smallest part counts. */
export function partAtPoint({ fields = [] }: Part, { x, y }: Point): PicturePart | undefined {
  const hit = fields.filter(({ box }) => overlaps(grown(box, MARGIN), boxAt(x, y, 1, 1)));
  return hit.toSorted((one, other) => one.box.width - other.box.width)[0]?.part;
}

/** Where lines share a trunk, the one on top counts. */
export function lineAtPoint(parts: readonly Part[], { lines }: Diagram, { x, y }: Point): Line | undefined {
  const reach = grown(boxAt(x, y, 1, 1), MARGIN);
  const hit = parts.findLast(({ role, solids }) => role === 'line' && solids.some((box) => overlaps(box, reach)));
  return hit && lines.find(({ key }) => linePartKey(key) === hit.key);
}
