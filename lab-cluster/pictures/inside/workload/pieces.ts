// What the pictures of all workloads share: the head with the judge's finding, tiles, and differing fields.
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import type { Look } from '../../diagram-types.ts';
import type { Point } from '../../layout-types.ts';
import { ABSENT, paintShape, type Shape } from '../../legend/shapes.ts';
import { pair } from '../../paint/geometry.ts';
import { paintArrow } from '../../paint/marks.ts';
import { Pen } from '../../paint/pen.ts';
import { paintTile, TILE } from '../../legend/pod-tile.ts';
import { type Canvas, inFull, NAME, type TextLook, toned, wordingsOf } from '../kit/canvas.ts';
import { paintSign } from '../kit/shapes.ts';
import { shadesOf } from '../../legend/tones.ts';
import type { FieldChange, Member, Notice, WorkloadBox } from './workload-types.ts';

export const MARGIN = 10;
export const GAP = 8;
export const LINE = 14;
export const GRADIENTS = 'kw';
export const CENTRED = { anchor: 'middle' } as const;
/** What a picture needs without the lines of its finding. */
const MIN_REST_HEIGHT = 160;
const MONO: TextLook = { face: 'mono' };

/** The judge's finding, wrapped for the whole width. */
function noticeLines(canvas: Canvas, notice: Notice | undefined): readonly string[] {
  return canvas.wrap(
    notice?.words,
    canvas.width - 2 * MARGIN - 42,
    Math.max(2, Math.min(4, Math.floor((canvas.height - MIN_REST_HEIGHT) / LINE))),
    noticeLook(notice),
  );
}

export function noticeHeight(canvas: Canvas, notice: Notice | undefined): number {
  return notice === undefined ? 0 : noticeLines(canvas, notice).length * LINE + 3;
}

function noticeLook(notice: Notice | undefined): TextLook {
  return { ink: shadesOf(notice?.tone ?? 'idle').text };
}

/** At the bottom of the frame. */
export function paintNotice(canvas: Canvas, frame: Area, notice: Notice | undefined): void {
  if (notice === undefined) return;
  const y = frame.bottom - noticeHeight(canvas, notice) + 5;
  paintSign(canvas, at(frame.x + 17, y), notice.tone ?? 'idle');
  for (const [index, line] of noticeLines(canvas, notice).entries())
    canvas.text(line, frame.x + 32, y + index * LINE, frame.width - 42, noticeLook(notice));
}

export function paintHead(canvas: Canvas, frame: Area, box: WorkloadBox): void {
  const { title, status, notice, look } = box;
  const label = [`${title}: ${inFull(status.words)}`, inFull(notice?.words)].filter(Boolean).join('. ');
  canvas.part(
    { id: 'workload', label, box: frame, place: notice?.place ?? { object: box.object, path: ['spec'] } },
    () => {
      paintFrame(canvas, frame, look, 'stack');
      paintTitle(canvas, areaAt(frame.x, frame.y, frame.width, frame.height - noticeHeight(canvas, notice)), box);
      paintNotice(canvas, frame, notice);
    },
  );
}

export function paintTitle(canvas: Canvas, row: Area, { title, status, icon, look }: WorkloadBox): void {
  canvas.pen.icon(icon, at(row.x + 17, row.midY), `line${look?.colour ?? 0}`, { width: 1.4 });
  const width = row.width - 54;
  const statusWidth = Math.max(width * 0.45, width - canvas.widthOf(title, NAME));
  const used = canvas.text(status.words, row.right - 10, row.midY, statusWidth, {
    ...toned(status.tone),
    anchor: 'end',
  });
  canvas.text(title, row.x + 32, row.midY, width - used, { ...NAME, cut: 'name' });
}

/** Without a look it is grey, as for an old template. */
export function paintFrame({ pen }: Canvas, box: Area, look: Look | undefined, shape: Shape = 'box'): void {
  const hue = look?.colour ?? 0;
  paintShape(pen, shape, box, { fill: `face${hue}`, stroke: `line${hue}`, width: 1.5 });
}

export function paintEmptyFrame({ pen }: Canvas, box: Area, shape: Shape = 'box'): void {
  paintShape(pen, shape, box, ABSENT);
}

/** The arrow from a workload to what it has made. */
export function paintOrder({ pen }: Canvas, x: number, band: Area, line: 'solid' | 'dotted' = 'solid'): void {
  paintArrow(pen, walk(x, band.y, { y: band.bottom }), { ink: 'decide', line });
}

export function paintMember(
  canvas: Canvas,
  centre: Point,
  size: number,
  { state, isOld, status }: Pick<Member, 'state' | 'isOld'> & Partial<Pick<Member, 'status'>>,
  look: Look | undefined,
): void {
  const pen = new Pen(canvas.pen.measure);
  paintTile(pen, at(-TILE / 2, -TILE / 2), { look, state, isOld, isAssumed: status?.tone === 'assumed' }, GRADIENTS);
  canvas.pen.raw(`<g transform="translate(${pair(centre)}) scale(${(size / TILE).toFixed(2)})">${pen.markup}</g>`);
}

export function memberText({ title, status, isOld, isServed }: Member): string {
  const remarks = [status.tone === 'assumed' && 'assumed', isOld && 'old template', isServed && 'gets requests'];
  return [`${title}: ${inFull(status.words)}`, ...remarks].filter(Boolean).join(', ');
}

export function fieldText({ name, shared, own }: FieldChange): string {
  return `${inFull(name)}: ${shared}${own}`;
}

/** The part that differs is marked, and is the last to be shortened. */
export function paintField(canvas: Canvas, row: Area, field: FieldChange, look: Look | undefined): void {
  const { name, shared, own, isBlamed } = field;
  const names = wordingsOf(name).map((each) => `${each}: `);
  const value = canvas.fit(own, valueRoom(canvas, field, row.width), valueLook(field));
  const valueWidth = canvas.widthOf(value, MONO);
  const beginnings = shared === '' ? [''] : [shared, shared.replace(/^.*\/(?=.)/, '…/'), '…'];
  const wordings = beginnings.flatMap((beginning) => names.map((each) => each + beginning));
  const x = row.x + canvas.text(wordings, row.x, row.midY, row.width - valueWidth - 4, { ...MONO, cut: 'middle' });
  if (value === '') return;
  canvas.pen.rect(areaAt(x, row.midY - 7, valueWidth + 4, 14), 3, {
    fill: isBlamed ? 'badLabel' : `chip${look?.colour ?? 0}`,
    stroke: isBlamed ? 'badRim' : 'contrastRim',
  });
  canvas.text(value, x + 2, row.midY, valueWidth, { ...MONO, ink: 'strong', isBold: true });
}

/** `old → new` for a row of this width. Each value is shortened alone, so the arrow stays. */
export function bothValues(canvas: Canvas, field: FieldChange, width: number): string {
  const room = valueRoom(canvas, field, width) - canvas.widthOf(' → ', MONO);
  const old = canvas.fit(field.other, Math.max(room / 2, room - canvas.widthOf(field.own, MONO)), valueLook(field));
  return `${old} → ${canvas.fit(field.own, room - canvas.widthOf(old, MONO), valueLook(field))}`;
}

function valueRoom(canvas: Canvas, { name, shared }: FieldChange, width: number): number {
  const nameWidth = canvas.widthOf(`${wordingsOf(name).at(-1)}: `, MONO) + (shared === '' ? 0 : 8);
  return width - Math.min(width * 0.6, nameWidth) - 5;
}

/** An image keeps its tag. */
function valueLook({ name }: FieldChange): TextLook {
  return wordingsOf(name).includes('image') ? { ...MONO, cut: 'middle' } : MONO;
}

/** In the order of their first items. */
export function groupedBy<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly (readonly [Item, ...Item[]])[] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return [...groups.values()];
}
