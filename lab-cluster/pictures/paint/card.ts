// One card: its body, which tells whether it exists, is broken or selected, and then its inside and its marks.
import type { Card } from '../diagram-types.ts';
import { grown } from '../layout/boxes.ts';
import { CARD, FENCE, hasFence } from '../layout/card-sizes.ts';
import type { PlacedCard } from '../layout-types.ts';
import { ABSENT, paintShape, type Shape, shapeOf } from '../legend/shapes.ts';
import { isMarkedElsewhere, paintFence, paintMarks } from './card-marks.ts';
import { cardLines, tagText } from './card-words.ts';
import { DRAFT_DASHES } from './changes.ts';
import { createMemory } from './memory.ts';
import { paintObjectCard } from './object-card.ts';
import { Pen, type Style } from './pen.ts';
import type { Part } from './scene.ts';
import { hueOf, problemState, type Situation } from './situation.ts';
import { paintWorkload } from './workload-card.ts';

const remembered = createMemory<Part>();

export function cardPart(situation: Situation, card: Card, box: PlacedCard): Part {
  return remembered(box, inputsOf(situation, card), () => paintCard(situation, card, box));
}

function inputsOf(situation: Situation, card: Card): readonly unknown[] {
  const { layout, measure, diagram, selected, problems, problemsOf, problemsOnLine, linesTo, linesFrom } = situation;
  const isOwn = ({ key }: { readonly key: string }): boolean => key === selected;
  const isSelected =
    selected &&
    (isOwn(card) || card.standsFor?.includes(selected) || card.tags.some(isOwn) || card.workload?.pods.some(isOwn));
  const inputs: unknown[] = [card, layout, measure, diagram.source, isSelected ? selected : ''];
  inputs.push(situation.filteredOut.has(card.key), isMarkedElsewhere(situation, card));
  for (const problem of problemsOf.get(card.key) ?? []) inputs.push(problem, problemState(situation, problem));
  for (const tag of card.tags) inputs.push(problems.some(({ object, isPlanned }) => !isPlanned && object === tag.key));
  if (card.changes) inputs.push(...problems.filter(({ object }) => object === card.key));
  for (const line of (card.role === 'service' ? linesFrom : linesTo).get(card.key) ?? []) {
    if (line.role === 'selects') inputs.push(line, ...(problemsOnLine.get(line.key) ?? []));
  }
  return inputs;
}

function paintCard(situation: Situation, card: Card, box: PlacedCard): Part {
  const pen = new Pen(situation.measure, { isGrey: situation.filteredOut.has(card.key) });
  const lines = cardLines(situation, card);
  const shape = shapeOf(card.kind);
  const radius = shape === 'pill' ? box.height / 2 : 8;
  const style = bodyOf(situation, card, box);
  pen.solids.push(hasFence(card) ? grown(box, FENCE) : box);
  pen.group({ hover: [...lines, ...card.assumed.map((text) => `Assumed: ${text}`)].join('\n') }, () => {
    if (box.height < 24) pen.hitArea(box);
    if (hasFence(card)) paintFence(pen, box, radius);
    if (style.stroke === 'bad') paintShape(pen, outlineOf(shape), grown(box, 4), { fill: 'badHalo', opacity: 0.12 });
    else if (style.fill !== 'paper' && shape !== 'signpost' && !pen.isGrey) pen.shadow(box, radius);
    paintShape(pen, shape, box, style);
    const isSelected = situation.selected === card.key || card.standsFor?.includes(situation.selected ?? '');
    if (isSelected)
      paintShape(pen, outlineOf(shape), grown(box, shape === 'stack' ? 6 : 4), { stroke: 'strong', width: 2 });
    if (card.workload === undefined) paintObjectCard(pen, situation, card, box);
    else paintWorkload(pen, { situation, card, facts: card.workload, box });
  });
  paintMarks(pen, situation, card, box);
  const label = [...lines, ...card.tags.map(tagText), ...(card.assumed.length > 0 ? ['partly assumed'] : [])].join(
    ', ',
  );
  return pen.part({ key: `card ${card.key}`, role: 'card', label, object: card.key });
}

/** The shape of a halo or of the selection around a card. */
function outlineOf(shape: Shape): Shape {
  return shape === 'pill' || shape === 'signpost' ? shape : 'box';
}

function isLow(card: Card, box: PlacedCard): boolean {
  return card.role === 'data' || (card.role === 'custom' && box.height < CARD);
}

function bodyOf(situation: Situation, card: Card, box: PlacedCard): Style {
  const usual = usualBody(situation, card, box);
  const states = (situation.problemsOf.get(card.key) ?? []).map((problem) => problemState(situation, problem));
  if (states.length === 0) return usual;
  return { ...usual, stroke: states.includes('failing') ? 'bad' : 'warn', width: 1.5 };
}

function usualBody({ diagram }: Situation, card: Card, box: PlacedCard): Style {
  const hue = hueOf(card);
  if (card.presence === 'missing') return ABSENT;
  if (card.presence === 'elsewhere') return { ...ABSENT, dashes: '1.5 2.5' };
  // Beside the objects of a cluster, a planned one must stand out. In a picture of files alone, all are planned.
  const dashes = card.presence === 'planned' && diagram.source === 'cluster' ? DRAFT_DASHES : undefined;
  if (box.form === 'small-pill' || dashes) return { fill: 'paper', stroke: `line${hue}`, width: 1.5, dashes };
  if (card.presence === 'planned' || (diagram.source === 'files' && card.role === 'outside'))
    return { fill: 'paper', stroke: `line${hue}` };
  if (card.workload?.trouble) return { fill: 'raised', stroke: 'edge' };
  if (card.role === 'workload') return { fill: `face${hue}`, stroke: `rim${hue}` };
  return { fill: isLow(card, box) ? 'paper' : 'raised', stroke: 'soft0' };
}
