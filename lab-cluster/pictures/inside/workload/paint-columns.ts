// Paints a workload whose pods have fixed places: the ordinals of a StatefulSet, the nodes of a DaemonSet, or the runs
// of a CronJob.
import { upperFirst } from '../../../base/text/phrases.ts';
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import type { Look } from '../../diagram-types.ts';
import { grown } from '../../layout/boxes.ts';
import { shapeOf } from '../../legend/shapes.ts';
import { pair } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import { TILE } from '../../legend/pod-tile.ts';
import { type Canvas, inFull, MUTED, NAME, STRONG, toned } from '../kit/canvas.ts';
import { paintBody, paintChip, stackedBands } from '../kit/shapes.ts';
import { isTrouble } from '../../legend/tones.ts';
import {
  bothValues,
  CENTRED,
  fieldText,
  GAP,
  groupedBy,
  LINE,
  MARGIN,
  memberText,
  noticeHeight,
  paintEmptyFrame,
  paintField,
  paintFrame,
  paintHead,
  paintMember,
  paintOrder,
} from './pieces.ts';
import type { Column, ColumnBase, ColumnsBody, WorkloadBox } from './workload-types.ts';

const MIN_PITCH = 108;
const MAX_PITCH = 210;
const FOLD_WIDTH = 44;
const FIELD = 16;
const MAX_FIELDS = 4;

export function paintColumns(canvas: Canvas, box: WorkloadBox, body: ColumnsBody): void {
  const { columns, divider } = body;
  const width = canvas.width - 2 * MARGIN;
  const notice = noticeHeight(canvas, box.notice);
  const [leastBase, mostBase] = columns.some(({ base }) => base)
    ? [
        [6, 32],
        [44, 58],
      ]
    : [
        [0, 0],
        [0, 0],
      ];
  const rows = columns.some(
    ({ details, members }) => details.length > 0 || members.length === 0 || members.at(-1)?.reason,
  )
    ? 3
    : 1;
  const foot = 10 + FIELD * Math.max(2, Math.min(MAX_FIELDS, body.fields.length));
  const band = stackedBands(
    canvas.height,
    [24 + notice, 14, 62, ...leastBase, 16],
    [36 + notice, 34, 80 + rows * LINE, ...mostBase, foot],
  );
  paintHead(canvas, band(0, MARGIN, width), box);
  const room = columns.length * MIN_PITCH > width + GAP ? width - FOLD_WIDTH : width + GAP;
  const shown = shownColumns(canvas, columns, Math.floor(room / MIN_PITCH));
  const pitch = Math.min(MAX_PITCH, room / shown.length);
  const foldsStart = shown[0] !== columns[0] && shown.at(-1) === columns.at(-1);
  const xOf = (place: number): number =>
    MARGIN + (foldsStart ? FOLD_WIDTH + GAP : 0) + (room - pitch * shown.length) / 2 + place * pitch;
  for (const [place, column] of shown.entries()) {
    const card = band(2, xOf(place), pitch - GAP);
    if (column.members.length > 0) paintOrder(canvas, card.midX, band(1));
    paintColumn(canvas, card, column, box.look, { id: idOf(columns, column), rows });
    if (column.base)
      paintBase(
        canvas,
        [band(3, card.x, card.width), band(4, card.x, card.width)],
        column,
        column.base,
        idOf(columns, column),
      );
  }
  if (shown.length === 0) canvas.text('no pods', canvas.width / 2, band(2).midY, width, { ...MUTED, ...CENTRED });
  else if (divider) {
    const x = xOf(shown.filter((column) => columns.indexOf(column) < divider.index).length) - GAP / 2;
    canvas.pen.path(`M${pair(at(x, band(1).midY + 7))}V${band(4).bottom}`, { stroke: 'warn', width: 2, dashes: '5 4' });
    canvas.text(divider.words, Math.max(50, Math.min(canvas.width - 50, x)), band(1).midY, 96, {
      ...toned('warn'),
      ...CENTRED,
    });
  }
  paintFold(
    canvas,
    areaAt(MARGIN + (foldsStart ? 0 : width - FOLD_WIDTH), band(2).midY - 12, FOLD_WIDTH, 24),
    columns,
    shown,
  );
  paintFoot(canvas, band(5, MARGIN, width), body, box.look);
}

function idOf(columns: readonly Column[], column: Column): string {
  return `column/${columns.indexOf(column)}`;
}

/** The selected one stays, then one for each state, and then the most urgent. */
function shownColumns({ room }: Canvas, columns: readonly Column[], most: number): readonly Column[] {
  const ranked = columns.toSorted((a, b) => b.urgency - a.urgency);
  const samples = groupedBy(ranked, ({ status, badge }) => `${inFull(status.words)} ${badge}`).map(([first]) => first);
  const selected = columns.filter((_, index) => `column/${index}` === room.selected);
  const kept = [...new Set([...selected, ...samples, ...ranked])].slice(0, most);
  return columns.filter((column) => kept.includes(column));
}

function paintFold(canvas: Canvas, box: Area, columns: readonly Column[], shown: readonly Column[]): void {
  const hidden = columns.filter((column) => !shown.includes(column));
  const selected = columns.findIndex((_, index) => `column/${index}` === canvas.room.selected);
  const next = columns.find((column, index) => index > selected && !shown.includes(column)) ?? hidden[0];
  if (next === undefined) return;
  const states = groupedBy(hidden, ({ status }) => inFull(status.words)).map(
    (group) => `${group.length} ${inFull(group[0].status.words)}`,
  );
  const label = `${hidden.length} more: ${states.join(', ')}. Show the next`;
  canvas.part({ id: 'more-columns', label, box, action: { kind: 'select', id: idOf(columns, next) } }, () =>
    paintChip(canvas, box, `+${hidden.length}`, 'idle'),
  );
}

function paintColumn(
  canvas: Canvas,
  card: Area,
  column: Column,
  look: Look | undefined,
  { id, rows }: { readonly id: string; readonly rows: number },
): void {
  const { name, members, status, details, badge, isMarked } = column;
  const newest = members.at(-1);
  const told = newest ? members.map(memberText) : [`${name}: ${inFull(status.words)}`];
  const label = [...told, ...details.map(inFull)].join('; ');
  const width = card.width - 8;
  // An empty place needs its reason more than a tile.
  const size =
    newest === undefined && card.height < 100 ? 0 : Math.max(TILE, Math.min(32, card.height - 38 - rows * LINE));
  const most = Math.floor((card.height - size - 8) / LINE) - 1;
  const statusLook = canvas.fit(status.words, width, { ...toned(status.tone), cut: 'all' })
    ? toned(status.tone)
    : ({ ...toned(status.tone), face: 'regular' } as const);
  const lines = [
    ...canvas.wrap(status.words, width, newest ? 1 : most, statusLook).map((words) => ({ words, look: statusLook })),
    ...(newest?.reason && canvas.widthOf(status.words, statusLook) > width
      ? [{ words: newest.reason, look: MUTED }]
      : []),
    ...details.map((words) => ({ words, look: MUTED })),
  ].slice(0, most);
  const top =
    card.y +
    (size > 0
      ? Math.max(5, (card.height - size - (1 + Math.min(rows, most)) * LINE) / 2 - 2 * rows)
      : (card.height - (lines.length + 1) * LINE) / 2 - 3);
  canvas.part({ id, label, box: card, opens: newest?.opens }, () => {
    if (isMarked) canvas.pen.rect(grown(card, 3), 13, { fill: `line${look?.colour ?? 0}`, opacity: 0.3 });
    if (newest) paintFrame(canvas, card, newest.isOld ? undefined : look);
    else paintEmptyFrame(canvas, card);
    const tiles = newest ? members.slice(-2) : [{ state: 'none' } as const];
    if (size > 0)
      for (const [index, tile] of tiles.entries())
        paintMember(
          canvas,
          at(card.midX + (index - (tiles.length - 1) / 2) * (size + 6), top + size / 2),
          size,
          tile,
          look,
        );
    if (tiles.length === 1)
      canvas.text(badge, card.right - 6, card.y + 12, (card.width - size) / 2 - 7, {
        ...(newest?.isOld ? MUTED : STRONG),
        anchor: 'end',
        cut: 'all',
      });
    canvas.text(name, card.midX, top + size + 10, width, {
      ...(newest ? NAME : MUTED),
      ...CENTRED,
      cut: 'name-in-workload',
    });
    for (const [index, line] of lines.entries()) {
      const y = top + size + 10 + (index + 1) * LINE;
      if (y + 6 <= card.bottom)
        canvas.text(line.words, card.midX, y, width, { ...line.look, ...CENTRED, cut: 'middle' });
    }
  });
}

function paintBase(
  canvas: Canvas,
  [gap, box]: readonly [Area, Area],
  { members, isMarked }: Column,
  base: ColumnBase,
  id: string,
): void {
  const { icon, name, detail, link, opens, isAbsent } = base;
  const tone = ({ claim: 'store', node: 'run', cronJob: 'decide' } as const)[icon];
  if (members.length > 0 && !isAbsent)
    paintArrow(canvas.pen, walk(gap.midX, gap.y, { y: box.y }), {
      ink: isMarked ? tone : `${tone}Line`,
      width: isMarked ? 3 : 1.4,
      head: 0,
    });
  if (gap.height >= LINE)
    canvas.text(link, gap.midX + 7, gap.midY, Math.min(gap.width - 8, canvas.width - gap.midX - 9), {
      ...STRONG,
      cut: 'all',
    });
  const kind = { claim: 'PersistentVolumeClaim', node: 'Node', cronJob: 'Time' }[icon];
  const title = isAbsent ? upperFirst(inFull(name)) : `${kind} ${inFull(name)}`;
  canvas.part({ id: `${id}/base`, label: `${title}: ${inFull(detail.words)}`, box, opens }, () => {
    const isHigh = box.height >= 46 && !isAbsent;
    const shape = shapeOf(kind);
    if (isAbsent) paintEmptyFrame(canvas, box, shape);
    else paintBody(canvas, box, isTrouble(detail.tone) ? detail.tone : tone, isMarked ? 'acting' : 'plain', shape);
    if (isHigh) canvas.pen.icon(icon, at(box.midX, box.midY - 14), tone, { size: 13, width: 1.4 });
    const y = box.midY + (isHigh ? 0 : -7);
    canvas.text(name, box.midX, y, box.width - 14, { ...STRONG, ...CENTRED, cut: 'name' });
    canvas.text(detail.words, box.midX, y + LINE, box.width - 8, { ...toned(detail.tone), ...CENTRED });
  });
}

/** During an update, what it changes takes the place of the caption. */
function paintFoot(canvas: Canvas, row: Area, { fields, caption }: ColumnsBody, look: Look | undefined): void {
  if (fields.length === 0)
    return void canvas.text(caption, row.midX, row.midY + 1, row.width, { ...MUTED, ...CENTRED });
  const changes = fields.map((field) => ({ ...field, own: `${field.other} → ${field.own}` }));
  const shown = changes.slice(0, Math.max(1, Math.floor(row.height / FIELD)));
  canvas.part(
    { id: 'fields', label: `The new template changes ${changes.map(fieldText).join('; ')}`, box: row },
    () => {
      const top = Math.min(row.y + GAP, row.bottom - shown.length * FIELD);
      const x = row.x + canvas.text('old → new', row.x, top + 8, row.width, MUTED) + 10;
      const more = fields.length > shown.length ? `+${fields.length - shown.length} more` : '';
      const taken = canvas.text(more, row.right, top + shown.length * FIELD - 8, 70, { ...MUTED, anchor: 'end' });
      for (const [index, field] of fields.slice(0, shown.length).entries()) {
        const width = row.right - x - (index === shown.length - 1 ? taken + 6 : 0);
        paintField(
          canvas,
          areaAt(x, top + index * FIELD, width, FIELD),
          { ...field, own: bothValues(canvas, field, width) },
          look,
        );
      }
    },
  );
}
