// Paints an act of a film at one instant: nodes, workloads, Services and pods. The player draws the dots above it.
import { Canvas, MUTED, NAME, type TextLook } from '../inside/kit/canvas.ts';
import type { Painted, Room } from '../inside/painted-types.ts';
import type { Box } from '../layout-types.ts';
import { paintTileIn, tileGradients } from '../legend/pod-tile.ts';
import { boxAt, centreOf, pair, short } from '../paint/geometry.ts';
import type { Ink } from '../paint/inks.ts';
import { placeOf } from '../paint/pen.ts';
import { type Column, ENTRANCE_HEIGHT, type FilmPlan, seatOf } from './film-plan.ts';
import { isHeld, nodeStateAt, podsAt, type ShownPod } from './film-time.ts';
import type { FilmAct, FilmWorkload } from './film-types.ts';
import { NO_NODE, NODE_WORDS, podWords, servingText, stateLines } from './film-words.ts';

const PREFIX = 'kf';
const TEXT: TextLook = { ...MUTED, size: 12 };
const STRIPES = `<defs><pattern id="${PREFIX}-off" width="16" height="16" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="8" height="16" class="kf-badLabel"/></pattern></defs>`;

interface Shot {
  readonly canvas: Canvas;
  readonly plan: FilmPlan;
  readonly act: FilmAct;
  readonly atUs: number;
  readonly pods: readonly ShownPod[];
}

/** `noun` is what the legend calls a dot. */
export function paintFilm(
  act: FilmAct,
  atUs: number,
  plan: FilmPlan,
  { measure, noun }: Pick<Room, 'measure'> & { noun: string },
): Painted {
  const room = { width: plan.width, height: plan.height, measure, isSaved: true };
  const shot = { canvas: new Canvas(room, room, 0), plan, act, atUs, pods: podsAt(act, atUs) };
  const hues = new Set(act.workloads.map(({ look }) => look.colour));
  shot.canvas.pen.raw(STRIPES + tileGradients([...hues], PREFIX));
  for (const [name, box] of plan.lanes) paintLane(shot, name, box);
  const columns = act.workloads.flatMap((workload) => {
    const column = plan.columns.get(workload.name);
    return column === undefined ? [] : [[workload, column] as const];
  });
  for (const [workload, column] of columns) paintColumn(shot, workload, column);
  for (const [workload, column] of columns) paintWires(shot, workload, column);
  for (const [workload] of columns)
    for (const shown of shot.pods) if (shown.pod.workload === workload.name) paintPod(shot, workload, shown);
  for (const [name, box] of plan.lanes) paintLaneName(shot, name, box);
  if (act.workloads.some(({ callers }) => callers.includes('')) || act.requests.length > 0) paintCustomers(shot);
  paintLegend(shot, noun);
  return shot.canvas.finish({ lines: stateLines(act, atUs) });
}

function paintLane({ canvas: { pen }, act, atUs }: Shot, name: string, box: Box): void {
  const state = nodeStateAt(act, name, atUs);
  if (name === '') return pen.rect(box, 11, { stroke: 'quiet', dashes: '5 4' });
  if (state === 'on') return pen.rect(box, 11, { fill: 'frame', stroke: 'hairline' });
  if (state === 'cordoned') return pen.rect(box, 11, { fill: 'warnFace', stroke: 'warn', dashes: '4 3' });
  pen.rect(box, 11, { fill: 'badFace' });
  pen.raw(`<rect ${placeOf(box)} rx="11" fill="url(#${PREFIX}-off)"/>`);
  pen.rect(box, 11, { stroke: 'bad' });
}

function paintLaneName({ canvas, plan, act, atUs }: Shot, name: string, box: Box): void {
  const state = nodeStateAt(act, name, atUs);
  const look = { ...NAME, ink: state === 'off' ? 'badText' : 'warnText' } as const;
  if (plan.form === 'tiles') {
    const width = plan.hasLabelRoom ? 60 : box.width / 2 - 20;
    const used = canvas.text([name || NO_NODE, name || 'No node'], box.x + 7, box.y + 10, width, {
      ...NAME,
      size: 11,
      cut: 'name',
    });
    const [x, y] = plan.hasLabelRoom ? [box.x + 7, box.y + 23] : [box.x + 14 + used, box.y + 10];
    canvas.text(NODE_WORDS[state], x, y, width, { ...look, size: 11 });
    return;
  }
  canvas.pen.icon('node', { x: box.x + 18, y: box.y + 17 }, 'muted', { size: 15 });
  canvas.text(name || NO_NODE, box.x + 31, box.y + 17, 88, { ...NAME, cut: 'name' });
  canvas.text(NODE_WORDS[state], box.x + 31, box.y + 35, 88, look);
}

function paintColumn(
  { canvas, plan, act, pods }: Shot,
  workload: FilmWorkload,
  { box, bandX, bandWidth }: Column,
): void {
  const { pen } = canvas;
  const { name, look, service, hasBudget, claims } = workload;
  const serving = pods.filter(({ pod, isServing }) => isServing && pod.workload === name).length;
  const isDown = serving === 0 && act.event.type !== 'start';
  const ink: Ink = isDown ? 'bad' : `line${look.colour}`;
  const state = { ...TEXT, ...(isDown && { ink: 'badText' as const }) };
  pen.rect(box, 10, { fill: isDown ? 'quiet' : `glow${look.colour}`, opacity: 0.09 });
  const hasFault = act.event.type === 'inspection' && act.event.workload === name;
  pen.rect(box, 10, hasFault ? { stroke: 'bad', width: 2 } : { stroke: isDown ? 'badRim' : `rim${look.colour}` });
  if (service !== undefined)
    pen.path(`M${pair({ x: bandX, y: box.y + 30 })}V${short(box.y + box.height - 8)}`, {
      stroke: 'quiet',
      dashes: '3 5',
    });
  if (plan.form === 'tiles') {
    canvas.text(name, box.x + 7, box.y + 14, box.width - 12, { ...NAME, cut: 'name' });
    canvas.text([servingText(serving), `${serving} serving`], box.x + 7, box.y + 31, box.width - 12, {
      ...state,
      size: 11,
    });
    if (service !== undefined) pen.icon('service', { x: bandX, y: box.y + 20 }, ink, { size: 14 });
    return;
  }
  pen.icon('workload', { x: box.x + 17, y: box.y + 21 }, ink);
  canvas.text(name, box.x + 31, box.y + 21, box.width - 38, { ...NAME, size: 14, cut: 'name' });
  canvas.text([servingText(serving), `${serving} serving`], box.x + 31, box.y + 39, box.width - 35, state);
  if (service !== undefined)
    paintService(canvas, service, boxAt(bandX - bandWidth / 2 + 4, box.y + 4, bandWidth - 8, 42), ink);
  if (hasBudget && act.event.type === 'drain') paintBudget(canvas, box);
  if (claims.length > 0 && plan.footY !== undefined)
    paintClaims(canvas, claims, boxAt(box.x, plan.footY, box.width, 38));
}

function paintService(canvas: Canvas, name: string, box: Box, ink: Ink): void {
  const { x } = centreOf(box);
  canvas.pen.rect(box, 21, { fill: 'raised', stroke: ink === 'bad' ? 'bad' : 'quiet', width: ink === 'bad' ? 1.5 : 1 });
  const text = canvas.fit(name, box.width - 32, { ...NAME, cut: 'name' });
  const left = x - (canvas.widthOf(text, NAME) + 18) / 2;
  canvas.pen.icon('service', { x: left + 7, y: box.y + 14 }, ink, { size: 14 });
  canvas.text(text, left + 18, box.y + 14, box.width, NAME);
  canvas.text('Service', x, box.y + 29, box.width, { ...TEXT, anchor: 'middle' });
}

function paintBudget(canvas: Canvas, column: Box): void {
  const words = canvas.fit(['Disruption budget', 'Budget'], column.width - 40, TEXT);
  const box = boxAt(column.x + 8, column.y - 10, canvas.widthOf(words, TEXT) + 28, 18);
  canvas.pen.rect(box, 9, { fill: 'paper', stroke: 'quiet' });
  canvas.pen.icon('budget', { x: box.x + 11, y: box.y + 9 }, 'muted', { size: 13 });
  canvas.text(words, box.x + 21, box.y + 9, box.width, { ...TEXT, ink: 'text' });
}

function paintClaims(canvas: Canvas, claims: readonly string[], box: Box): void {
  canvas.pen.path(`M${pair({ x: centreOf(box).x, y: box.y })}v-9`, { stroke: 'edge' });
  canvas.pen.rect(box, 5, { fill: 'paper', stroke: 'quiet' });
  canvas.pen.icon('claim', { x: box.x + 16, y: box.y + 12 }, 'muted', { size: 15 });
  const name = claims.length > 1 ? `${claims.length} claims` : claims[0];
  canvas.text(name, box.x + 29, box.y + 12, box.width - 34, { ...NAME, cut: 'name' });
  canvas.text(['PersistentVolumeClaim', 'Volume claim'], box.x + 29, box.y + 27, box.width - 34, TEXT);
}

/** Solid lines join the serving pods of a caller to those of the workload, along the band of its Service. */
function paintWires(
  { canvas: { pen }, plan, act, pods }: Shot,
  { name, callers }: FilmWorkload,
  { bandX }: Column,
): void {
  const seatsOf = (workload: string): readonly Box[] =>
    pods.flatMap((shown) =>
      shown.isServing && shown.pod.workload === workload ? (seatOf(plan, workload, shown) ?? []) : [],
    );
  const ends = seatsOf(name).map((seat) => ({ x: seat.x, y: centreOf(seat).y }));
  for (const caller of callers) {
    const starts =
      caller === '' ? [plan.gate] : seatsOf(caller).map((seat) => ({ x: seat.x + seat.width, y: centreOf(seat).y }));
    if (starts.length === 0) continue;
    const stroke: Ink = `line${act.workloads.find((each) => each.name === caller)?.look.colour ?? 0}`;
    const heights = [...starts, ...ends].map(({ y }) => y);
    const branches = [...starts, ...ends].map((point) => `M${pair(point)}H${short(bandX)}`).join('');
    pen.path(`${branches}M${pair({ x: bandX, y: Math.min(...heights) })}V${short(Math.max(...heights))}`, {
      stroke,
      width: 1.5,
    });
    if (plan.form === 'cards') pen.path(ends.map((end) => `M${pair(end)}l-6 -3v6z`).join(''), { fill: stroke, stroke });
  }
}

function paintPod({ canvas, plan, act, atUs }: Shot, { name, look }: FilmWorkload, shown: ShownPod): void {
  const box = seatOf(plan, name, shown);
  if (box === undefined || shown.state === 'gone') return;
  const isOff = nodeStateAt(act, shown.node, atUs) === 'off';
  const state = isOff ? 'failing' : shown.state;
  const isWaiting = state === 'waiting' || (state === 'ready' && isHeld(act, shown.pod.name, atUs));
  const calm = isWaiting ? (['warn', 'warnText'] as const) : ([`rim${look.colour}`, 'job'] as const);
  const [stroke, ink] = state === 'failing' ? (['bad', 'badText'] as const) : calm;
  const words = podWords(act, shown, atUs);
  const size = Math.min(32, box.height - (plan.form === 'cards' ? 10 : 6));
  const { y } = centreOf(box);
  canvas.part({ id: shown.pod.name, label: `${shown.pod.name} on ${shown.node || 'no node'}: ${words}`, box }, () => {
    canvas.pen.rect(box, plan.form === 'cards' ? 9 : 7, { fill: 'paper', stroke, width: ink === 'job' ? 1 : 1.5 });
    const x = box.x + (plan.form === 'cards' ? 6 : 3);
    paintTileIn(canvas.pen, boxAt(x, y - size / 2, size, size), { look, state }, PREFIX);
    const [left, width] = [x + size + 5, box.x + box.width - x - size - 7];
    if (plan.form === 'tiles') return void canvas.text(words, left, y, width, { ink, cut: 'all' });
    canvas.text(shown.pod.name, left, y - 8, width, { size: 12, face: 'mono', cut: 'name' });
    canvas.text(words, left, y + 8, width, { ...TEXT, ink });
  });
}

function paintCustomers({ canvas, plan: { customers, gate, form }, act: { entrance } }: Shot): void {
  const { pen } = canvas;
  const { y } = centreOf(customers);
  pen.path(`M${pair({ x: gate.x, y: customers.y + customers.height })}V${short(gate.y)}`, {
    stroke: 'line0',
    width: 1.5,
  });
  if (form === 'tiles') return pen.icon('you', centreOf(customers), 'text');
  pen.rect(customers, 15, { fill: 'raised', stroke: 'quiet' });
  pen.icon('you', { x: customers.x + 19, y }, 'muted');
  canvas.text('Customers', customers.x + 32, y, customers.width - 36, NAME);
  if (entrance === undefined) return;
  const box = boxAt(gate.x - 68, gate.y - ENTRANCE_HEIGHT / 2, 136, ENTRANCE_HEIGHT);
  pen.rect(box, 8, { fill: 'raised', stroke: 'quiet' });
  pen.icon('route', { x: box.x + 16, y: box.y + 14 }, 'muted');
  canvas.text(entrance.name, box.x + 29, box.y + 14, box.width - 34, { ...NAME, cut: 'name' });
  canvas.text(entrance.kind, box.x + 29, box.y + 29, box.width - 34, TEXT);
  canvas.text(entrance.host, box.x + 9, box.y + 46, box.width - 14, { size: 12, face: 'mono', cut: 'middle' });
}

function paintLegend({ canvas, plan: { footY, lanes, columns }, act }: Shot, noun: string): void {
  const [lane] = lanes.values();
  if (footY === undefined || lane === undefined || act.requests.length === 0) return;
  const claimed = act.workloads.find(({ claims }) => claims.length > 0);
  const right = columns.get(claimed?.name ?? '')?.box.x ?? lane.x + lane.width;
  const items = [
    ['traffic', undefined, `a customer’s ${noun}`],
    ['ok', 'tick', 'served'],
    ['bad', 'cross', 'turned away'],
    [undefined, undefined, 'a Service works on every node'],
  ] as const;
  const y = footY + 17;
  let x = lane.x + 9;
  for (const [fill, mark, words] of items) {
    if (x + 20 + canvas.widthOf(words, TEXT) > right) return;
    if (fill === undefined) canvas.pen.path(`M${pair({ x: x - 11, y })}h18`, { stroke: 'edge', dashes: '3 5' });
    else canvas.pen.disc({ x, y }, 7, { fill });
    if (mark !== undefined) canvas.pen.icon(mark, { x, y }, 'paper', { size: 11, width: 2.4 });
    x += canvas.text(words, x + 13, y, right, TEXT) + 38;
  }
}
