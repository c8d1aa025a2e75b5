// Paints a Deployment: its ReplicaSets with their pods, and the Service that sends requests to them.
import { counted } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import type { Look } from '../../diagram-types.ts';
import { STACK_RISE } from '../../legend/shapes.ts';
import { paintArrow } from '../../paint/marks.ts';
import { type Canvas, inFull, MUTED, NAME, STRONG, toned } from '../kit/canvas.ts';
import { paintBody, paintChip, stackedBands } from '../kit/shapes.ts';
import {
  CENTRED,
  fieldText,
  GAP,
  LINE,
  MARGIN,
  noticeHeight,
  paintEmptyFrame,
  paintField,
  paintFrame,
  paintHead,
  paintOrder,
} from './pieces.ts';
import { paintSetPods } from './set-pods.ts';
import type { SetCard, SetsBody, WorkloadBox } from './workload-types.ts';

const MIN_CARD_WIDTH = 140;
const FOLD_WIDTH = 30;
const FIELD = 16;
const TITLE = 22;
const MIN_PODS_HEIGHT = 42;

export function paintSets(canvas: Canvas, box: WorkloadBox, { sets, service }: SetsBody): void {
  const width = canvas.width - 2 * MARGIN;
  const notice = noticeHeight(canvas, box.notice);
  const band = stackedBands(
    canvas.height,
    [24 + notice, 16, 82, ...(service ? [8, 24] : [])],
    [36 + notice, 38, 190, ...(service ? [28, 30] : [])],
  );
  paintHead(canvas, band(0, MARGIN, width), box);
  const shown = shownSets(canvas, sets);
  const hidden = sets.filter((set) => !shown.includes(set));
  let x = MARGIN + (hidden.length > 0 ? FOLD_WIDTH + GAP : 0);
  paintFold(canvas, areaAt(MARGIN, band(2).midY - 12, FOLD_WIDTH, 24), sets, hidden);
  const weightOf = ({ pods, missing }: SetCard): number => 3 + Math.min(4, pods.length + missing);
  const spare = MARGIN + width - x - shown.length * (MIN_CARD_WIDTH + GAP) + GAP;
  const unit = spare / shown.reduce((sum, set) => sum + weightOf(set), 0);
  const fieldRows = Math.max(...shown.map(({ fields }) => fields.length));
  for (const set of shown) {
    const card = band(2, x, MIN_CARD_WIDTH + unit * weightOf(set));
    x = card.right + GAP;
    const arrowX = Math.min(card.midX, card.right - 110);
    paintOrder(
      canvas,
      arrowX,
      areaAt(0, band(1).y, 0, band(1).height - STACK_RISE),
      set.name === '' ? 'dotted' : 'solid',
    );
    canvas.text(
      wantsWords(set),
      arrowX + 8,
      band(1).midY,
      card.right - arrowX - 8,
      set.wanted > 0 || set.wantedBefore ? STRONG : MUTED,
    );
    const floor = paintCard(canvas, card, set, box.look, { fieldRows, isAlone: sets.length === 1 });
    for (const served of paintSetPods(canvas, floor, set, box.look))
      if (service)
        paintArrow(canvas.pen, walk(served.x, band(4).y, { y: served.y }), { ink: 'traffic', width: 2.4, head: 7 });
  }
  if (service) paintService(canvas, band(4, MARGIN, width), service);
}

function idOf({ name }: SetCard): string {
  return `set/${name}`;
}

/** Those with pods, the newest, and the one before it if there would be only one. */
function shownSets({ width, room }: Canvas, sets: readonly SetCard[]): readonly SetCard[] {
  const newestFirst = sets.toReversed();
  const needed = new Set([
    ...newestFirst.slice(0, 1),
    ...sets.filter((set) => idOf(set) === room.selected),
    ...newestFirst.filter(({ wanted }) => wanted > 0),
    ...newestFirst.filter(({ pods }) => pods.length > 0),
  ]);
  const fitting = Math.floor((width - 2 * MARGIN - FOLD_WIDTH) / (MIN_CARD_WIDTH + GAP));
  const kept = needed.size > 1 ? [...needed].slice(0, fitting) : newestFirst.slice(0, 2);
  return sets.filter((set) => kept.includes(set));
}

function paintFold(canvas: Canvas, box: Area, sets: readonly SetCard[], hidden: readonly SetCard[]): void {
  const selected = sets.findIndex((set) => idOf(set) === canvas.room.selected);
  const next = hidden.findLast((set) => sets.indexOf(set) < selected) ?? hidden.at(-1);
  if (next === undefined) return;
  const label = `${counted(hidden.length, 'more ReplicaSet')}. ${hidden.map(setText).join('. ')}. Show the next`;
  canvas.part({ id: 'more-sets', label, box, action: { kind: 'select', id: idOf(next) } }, () =>
    paintChip(canvas, box, `+${hidden.length}`, 'idle'),
  );
}

function wantsWords({ name, wanted, wantedBefore }: SetCard): readonly string[] {
  if (name === '') return ['not rolled out'];
  return wantedBefore === undefined ? [`wants ${wanted}`] : [`wants ${wantedBefore} → ${wanted}`, `wants ${wanted}`];
}

function setText({ name, revision, isOld, wanted, fields, remark, pods }: SetCard): string {
  const title =
    name === ''
      ? 'New template'
      : `ReplicaSet ${name}, revision ${revision}, ${isOld ? 'old' : 'current'}: wants ${counted(wanted, 'pod')}`;
  return [title, ...(pods.length + wanted === 0 ? [inFull(remark)] : []), ...fields.map(fieldText)].join('; ');
}

/** Returns the room for its pods. */
function paintCard(
  canvas: Canvas,
  card: Area,
  set: SetCard,
  own: Look | undefined,
  among: { readonly fieldRows: number; readonly isAlone: boolean },
): Area {
  const { name, revision, isOld, fields } = set;
  const look = isOld ? undefined : own;
  const [x, width] = [card.x + 9, card.width - 18];
  const rows = Math.min(2, among.fieldRows, Math.floor((card.height - TITLE - MIN_PODS_HEIGHT) / FIELD));
  const hasName = card.height - TITLE - rows * FIELD >= MIN_PODS_HEIGHT + 3 * LINE;
  const fieldsY = card.y + TITLE + (hasName ? LINE + 5 : 0);
  const top = fieldsY + rows * FIELD;
  const floor = areaAt(card.x + 4, top + 1, card.width - 8, card.bottom - top - 2);
  canvas.part({ id: idOf(set), label: setText(set), box: card }, () => {
    if (name === '') paintEmptyFrame(canvas, card, 'stack');
    else paintFrame(canvas, card, look, 'stack');
    const y = card.y + (hasName ? 15 : 13);
    const used = canvas.text(name === '' ? 'New template' : 'ReplicaSet', x, y, width, NAME);
    const age = among.isAlone ? '' : isOld ? ' · old' : ' · new';
    const revisions = [`revision ${revision}${age}`, `rev. ${revision}${age}`, `rev. ${revision}`];
    if (name !== '') canvas.text(revisions, x + width, y, width - used - 6, { ...MUTED, anchor: 'end' });
    if (hasName) canvas.text(name, x, y + 15, width, { ...MUTED, cut: 'name-in-workload' });
    for (const [index, field] of fields.slice(0, rows).entries()) {
      const rowY = fieldsY + index * FIELD;
      const more =
        index === rows - 1 && fields.length > rows ? [`+${fields.length - rows} more`, `+${fields.length - rows}`] : [];
      const taken = canvas.text(more, x + width, rowY + FIELD / 2, Math.max(26, width * 0.2), {
        ...MUTED,
        anchor: 'end',
      });
      paintField(canvas, areaAt(x, rowY, width - (taken && taken + 4), FIELD), field, look);
    }
    const lines = set.pods.length + set.missing > 0 ? [] : canvas.wrap(set.remark, width, 2, MUTED);
    for (const [index, line] of lines.entries())
      canvas.text(line, card.midX, floor.midY + (index - (lines.length - 1) / 2) * LINE, width, {
        ...MUTED,
        ...CENTRED,
      });
  });
  return floor;
}

function paintService(canvas: Canvas, box: Area, { name, sends }: NonNullable<SetsBody['service']>): void {
  canvas.part({ id: 'service', label: `Service ${name} ${inFull(sends.words)}`, box }, () => {
    paintBody(canvas, box, 'traffic', 'plain', 'pill');
    canvas.pen.icon('service', at(box.x + 17, box.midY), 'traffic', { size: 14, width: 1.4 });
    const used = canvas.text(sends.words, box.right - 13, box.midY, box.width / 2, {
      ...toned(sends.tone),
      anchor: 'end',
    });
    canvas.text(`Service ${name}`, box.x + 30, box.midY, box.width - used - 54, { ...STRONG, cut: 'name' });
  });
}
