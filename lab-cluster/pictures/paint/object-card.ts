// The inside of the cards that have no pods: Outside, routes, Services, data and custom objects.
import type { Card, ValueChange } from '../diagram-types.ts';
import type { Measure, PlacedCard } from '../layout-types.ts';
import { rightOf } from '../layout/boxes.ts';
import {
  callersText,
  CARD,
  DATA_CARD,
  DESCRIBED,
  LARGE_PILL,
  pillLines,
  pillText,
  portWords,
  usersText,
} from '../layout/card-sizes.ts';
import { shapeOf, textArea } from '../legend/shapes.ts';
import { fittedName, shortKind } from '../legend/short-names.ts';
import { CHIP_PADDING, muted, paintChip, paintHead } from './card-pieces.ts';
import { changeOf, changeRuns } from './changes.ts';
import { boxAt, centreOf } from './geometry.ts';
import { iconOf } from './icons.ts';
import type { Ink } from './inks.ts';
import type { Pen } from './pen.ts';
import { hueOf, type Situation } from './situation.ts';
import { comparedRuns, firstThatFits, type Run, shortened, widthOf } from './words.ts';

const MIN_PILL_TEXT = 48;

export function paintObjectCard(pen: Pen, situation: Situation, card: Card, box: PlacedCard): void {
  const isColoured = card.role === 'service' && card.look !== undefined;
  const iconInk: Ink = situation.problemsOf.has(card.key) ? 'bad' : isColoured ? `line${hueOf(card)}` : 'muted';
  if (box.form === 'small-pill') return pen.icon('service', centreOf(box), iconInk, { size: 11, width: 1.6 });
  if (box.form === 'pill' && box.height >= LARGE_PILL.height) return paintLargePill(pen, situation, card, box);
  if (box.form === 'pill' && box.height >= DESCRIBED.pill) return paintDescribedPill(pen, card, box, iconInk);
  if (box.form === 'pill') return paintPill(pen, card, box, iconInk);
  const kind = shortKind(card.kind);
  const users = box.users === undefined ? [] : [muted(usersText(box.users)), muted(`× ${box.users}`)];
  const inner = textArea(shapeOf(card.kind), box);
  const head = (y: number) => boxAt(box.x + 8, y, rightOf(inner) - box.x - 9, 0);
  const { y } = centreOf(box);
  if (box.height < DATA_CARD)
    return void paintHead(pen, card, head(y), { iconInk, asides: users.length > 0 ? users : [muted(kind)] });
  if (box.height >= CARD && card.facts.length > 0) {
    paintHead(pen, card, head(box.y + 19), { iconInk, asides: [muted(kind)] });
    return pen.field('facts', () => paintFacts(pen, card, { ...box, width: rightOf(inner) + 8 - box.x }));
  }
  paintHead(pen, card, head(y - 8), { iconInk, asides: users });
  const fact = card.presence === 'missing' ? 'missing' : card.facts[0];
  const below = firstThatFits(
    pen.measure,
    fact === undefined ? [] : [muted(`${kind}, ${fact}`)],
    rightOf(inner) - box.x - 28,
  );
  pen.text(
    below.length > 0 ? below : shortened(pen.measure, muted(kind), rightOf(inner) - box.x - 28),
    box.x + 30,
    y + 8,
  );
}

function paintPill(pen: Pen, card: Card, box: PlacedCard, iconInk: Ink): void {
  const isAbsent = card.presence === 'missing' || card.presence === 'elsewhere';
  const run: Run =
    card.role === 'outside'
      ? { text: card.name, ink: 'strong', face: 'strong' }
      : { text: pillText(card), ink: isAbsent ? 'muted' : 'text' };
  const callers = callersInPill(pen.measure, card, box);
  const runs = [...shortened(pen.measure, [run], box.width - 31 - widthOf(pen.measure, callers)), ...callers];
  const { x, y } = centreOf(box);
  const left = x - (widthOf(pen.measure, runs) + 20) / 2;
  pen.icon(iconOf(card), { x: left + 7.5, y }, iconInk);
  pen.text(runs, left + 19, y);
}

function paintDescribedPill(pen: Pen, card: Card, box: PlacedCard, iconInk: Ink): void {
  const { y } = centreOf(box);
  const [title, type] = pillLines(card);
  pen.icon(iconOf(card), { x: box.x + 18, y }, iconInk);
  pen.text(shortened(pen.measure, [{ text: title, ink: 'strong' }], box.width - 42), box.x + 32, y - 8);
  pen.text(
    shortened(pen.measure, muted(card.presence === 'missing' ? 'missing' : type), box.width - 42),
    box.x + 32,
    y + 8,
  );
}

/** A Service that became common after it got its place may have no room for this text. */
export function callersInPill(measure: Measure, card: Card, box: PlacedCard): readonly Run[] {
  if (box.users === undefined || box.form !== 'pill' || box.height >= DESCRIBED.pill) return [];
  const runs = muted(`, ${callersText(box.users)}`);
  const own = Math.min(MIN_PILL_TEXT, widthOf(measure, muted(pillText(card))));
  return own + widthOf(measure, runs) <= box.width - 31 ? runs : [];
}

/** The rules of a route. The last line counts those without room. */
function paintFacts(pen: Pen, { facts }: Card, box: PlacedCard): void {
  const shown = facts.slice(0, Math.max(1, Math.floor((box.height - 38) / 18)));
  for (const [index, text] of shown.entries()) {
    const y = box.y + 38 + 18 * index;
    const isCounted = index === shown.length - 1 && facts.length > shown.length;
    const used = isCounted
      ? pen.text(muted(`+${countOf(facts.slice(shown.length))}`), box.x + box.width - 9, y, 'end') + 6
      : 0;
    const room = box.width - 15 - used;
    // A host means the same without the path `/`.
    const fitted = pen.measure(text, 12, 'mono') > room ? text.replace(/ \/$/, '') : text;
    pen.text(shortened(pen.measure, [{ text: fitted, face: 'mono' }], room), box.x + 8, y);
  }
}

/** A long list ends with a fact such as `5 more`. */
function countOf(facts: readonly string[]): number {
  return facts.reduce((sum, fact) => sum + Number(/^(\d+) more$/.exec(fact)?.[1] ?? 1), 0);
}

function paintLargePill(pen: Pen, situation: Situation, card: Card, box: PlacedCard): void {
  const { measure } = pen;
  const { x, y } = centreOf(box);
  const name: Run = {
    text: card.name,
    ink: card.presence === 'missing' ? 'muted' : 'strong',
    face: 'strong',
    size: 13,
  };
  const title = firstThatFits(measure, [[...muted(`${card.kind} `), name]], box.width - 32);
  const head = title.length > 0 ? title : fittedName(measure, name, box.width - 32);
  pen.field('name', () => pen.text(head, x, y - 19, 'middle'));
  const own = card.presence === 'missing' ? ['does not exist'] : portWords(card);
  const { users } = box;
  const facts = (users === undefined ? own : own.map((text) => `${callersText(users)}, ${text}`)).map(muted);
  const whole = firstThatFits(measure, facts, box.width - 12);
  const ports = whole.length > 0 ? whole : shortened(measure, facts.at(-1) ?? [], box.width - 12);
  pen.field('ports', () => pen.text(ports, x, y - 2, 'middle'));
  paintSelector(pen, situation, card, box);
}

function paintSelector(pen: Pen, situation: Situation, card: Card, box: PlacedCard): void {
  const { x, y } = centreOf(box);
  const change = changeOf(card, 'selector');
  if (change !== undefined) return paintNewSelector(pen, situation, card, box, change);
  const problems = situation.problemsOf.get(card.key) ?? [];
  const wrong = problems.find(({ path }) => path.includes('selector'));
  const text =
    card.labels.find((label) => wrong?.wrong?.value.includes(label) && !wrong.near?.value.includes(label)) ??
    card.labels[0];
  if (text === undefined) return;
  const matches = situation.linesFrom.get(card.key)?.some((line) => line.role === 'selects' && !line.isBroken);
  const more = card.labels.length > 1 ? muted(` +${card.labels.length - 1}`) : [];
  const room = box.width - 34 - 2 * CHIP_PADDING - widthOf(pen.measure, more);
  const fits = widthOf(pen.measure, [{ text, face: 'mono' }]) <= room;
  const cut = (label: string): string => (fits ? label : label.replace(/^[^=]*\//, '…/'));
  const styled: readonly Run[] = wrong
    ? comparedRuns(cut(text), cut(wrong.near?.value ?? ''), 'wrong')
    : [{ text: cut(text), face: 'mono', ink: 'strong' }];
  const runs = shortened(pen.measure, styled, room);
  const width = widthOf(pen.measure, runs) + 2 * CHIP_PADDING;
  const left = x - (width + widthOf(pen.measure, more)) / 2;
  paintChip(pen, runs, left, y + 18, wrong ? 'badLabel' : matches ? `chip${hueOf(card)}` : 'label');
  pen.text(
    more.map((run) => ({ ...run, text: run.text.trim() })),
    left + width + 3,
    y + 18,
  );
}

function paintNewSelector(pen: Pen, { problems }: Situation, card: Card, box: PlacedCard, change: ValueChange): void {
  const { x, y } = centreOf(box);
  const isWrong = problems.some(
    ({ object, path, isPlanned }) => isPlanned && object === card.key && path.includes('selector'),
  );
  const wordings = changeRuns(change, isWrong ? 'badText' : 'link');
  const room = box.width - 26 - 2 * CHIP_PADDING;
  const whole = firstThatFits(pen.measure, wordings, room);
  const runs = whole.length > 0 ? whole : shortened(pen.measure, wordings.at(-1) ?? [], room);
  paintChip(pen, runs, x - widthOf(pen.measure, runs) / 2 - CHIP_PADDING, y + 18, isWrong ? 'badLabel' : 'label');
}
