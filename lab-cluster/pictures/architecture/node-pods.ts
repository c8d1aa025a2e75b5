// Paints the pods of a node in the richest form that has room: with names, as tiles, or as small cells.
import { grown } from '../layout/boxes.ts';
import type { Ink } from '../paint/inks.ts';
import { longestThatFits } from '../paint/marks.ts';
import type { Pen } from '../paint/pen.ts';
import { CELL, paintCell, paintTile, paintTileIn, TILE, type Tile } from '../legend/pod-tile.ts';
import { fittedName, nameForms, withShortNames } from '../legend/short-names.ts';
import { STATES } from '../legend/states.ts';
import { shadesOf } from '../legend/tones.ts';
import type { Run } from '../paint/words.ts';
import type { ShownMachine, ShownPod } from './architecture-types.ts';
import { type Area, areaAt, at } from './area.ts';
import { JOB, paintBody, paintSelection, STRONG, type TextLook, WARNING } from './component-box.ts';
import { timeLeft } from './countdown.ts';
import { podCount } from './machine-frame.ts';
import { actorsIn, type Sheet } from './sheet.ts';

/** The prefix of this diagram's gradients. */
export const GRADIENTS = 'ka';

const PITCH = TILE + 3;
const CELL_PITCH = CELL + 2;
/** More pods are cells if their tiles have no room. */
const MAX_FEW_PODS = 24;
const SQUARE_CELL = 'm2 0h4q2 0 2 2v4q0 2-2 2h-4q-2 0-2-2v-4q0-2 2-2';
const MIN_NAMED_WIDTH = 104;

/** The pods that take part in the replay come first, so that they are not left out. */
export function shownPods(
  { cast, scene }: Sheet,
  pods: readonly ShownPod[],
  { showsAll = false } = {},
): readonly ShownPod[] {
  const others = pods.filter(
    ({ key, isHidden }) => !cast.has(key) && (showsAll || !isHidden || key === scene.selected),
  );
  return [...pods.filter(({ key }) => cast.has(key)), ...others];
}

/** How many pods have room with their names. */
export function namedPlaces({ width, height }: Area): number {
  return Math.max(1, Math.max(1, Math.floor(height / PITCH)) * Math.floor(width / MIN_NAMED_WIDTH));
}

export function addPods(sheet: Sheet, machine: ShownMachine, room: Area): void {
  const isOpened = sheet.scene.opened === machine.name;
  const pods = shownPods(sheet, machine.pods, { showsAll: isOpened });
  const rows = Math.max(1, Math.floor(room.height / PITCH));
  const columns = Math.max(1, Math.floor((room.width - 1) / PITCH));
  const grid = (count: number, across: number, width: number, height: number) => {
    const top = isOpened
      ? room.y + Math.min(2, room.height - Math.ceil(count / across) * height)
      : room.midY - (Math.ceil(count / across) * height) / 2;
    return (index: number): Area =>
      areaAt(room.x + (index % across) * width, top + Math.floor(index / across) * height, width, height);
  };
  sheet.tiles.set(machine.name, new Map());
  if (pods.length === 0) return addEmptyPlace(sheet, machine, room);
  if (pods.length <= namedPlaces(room)) {
    const across = Math.ceil(pods.length / rows);
    const place = grid(
      pods.length,
      across,
      room.width / across,
      Math.min(32, room.height / Math.ceil(pods.length / across)),
    );
    for (const [index, pod] of pods.entries()) addPod(sheet, machine, pod, place(index));
    return;
  }
  const isWanted = ({ key }: ShownPod): boolean =>
    key === sheet.scene.selected || (sheet.current !== undefined && actsNow(sheet, key));
  const places = rows * columns;
  if (isOpened && pods.length > places)
    return addAllCells(sheet, machine, pods, areaAt(room.x + 2, room.y + 4, room.width - 5, room.height - 5));
  if (
    pods.length > Math.max(places, MAX_FEW_PODS) &&
    !pods.some((pod) => isWanted(pod) || pod.tile.state === 'failing')
  )
    return addCrowd(sheet, machine, pods, room);
  const count = pods.length <= places ? pods.length : Math.max(1, places - (pods.length - places > 98 ? 2 : 1));
  const isWantedLeftOut = pods.slice(count).some(isWanted);
  const shown = (isWantedLeftOut ? [...pods.filter(isWanted), ...pods.filter((pod) => !isWanted(pod))] : pods).slice(
    0,
    count,
  );
  const place = grid(Math.min(pods.length, places), columns, PITCH, PITCH);
  for (const [index, pod] of shown.entries()) addPod(sheet, machine, pod, place(index));
  const { x, y } = place(count);
  const rest = count < pods.length ? [`+${pods.length - count}`, '…'] : count % columns > 0 ? [podCount(count)] : [];
  addWords(sheet, machine, areaAt(x + 5, y + 6, room.right - x - 3, 13), rest);
}

/** As many as have room, in rows. */
export function paintCells(pen: Pen, pods: readonly ShownPod[], room: Area): void {
  const across = Math.floor((room.width + 2) / CELL_PITCH);
  const places = Math.max(0, across * Math.floor((room.height + 2) / CELL_PITCH));
  // Ready pods of one colour share a path, because a thousand elements would slow a rollout down.
  const batches = new Map<Ink, string>();
  for (const [index, { tile }] of pods.slice(0, places).entries()) {
    const { x, y } = at(room.x + (index % across) * CELL_PITCH, room.y + Math.floor(index / across) * CELL_PITCH);
    if (index === places - 1 && pods.length > places)
      pen.path(`M${Math.round(x + 1)} ${Math.round(y + 4)}h6m-3-3v6`, { stroke: 'text' });
    else if (tile.state === 'ready' && tile.look) {
      const ink: Ink = `fill${tile.isOld ? 0 : tile.look.colour}`;
      batches.set(ink, `${batches.get(ink) ?? ''}M${Math.round(x)} ${Math.round(y)}${SQUARE_CELL}`);
    } else paintCell(pen, at(Math.round(x), Math.round(y)), tile);
  }
  for (const [fill, steps] of batches) pen.path(steps, { fill, stroke: 'edge', width: 0.4 });
}

function actsNow({ current }: Sheet, key: string): boolean {
  return current !== undefined && actorsIn(current).some(({ part, pod }) => part === 'pod' && pod === key);
}

function addPod(sheet: Sheet, machine: ShownMachine, pod: ShownPod, place: Area): void {
  const { key, label, workload } = pod;
  const { selected } = sheet.scene;
  const tile = areaAt(place.x + 3, place.midY - TILE / 2, TILE, TILE);
  const hasWords = place.width > 2 * TILE;
  const box = hasWords ? place : tile;
  sheet.tiles.get(machine.name)?.set(key, tile);
  sheet.add('bodies', { key, role: 'card', box, label, object: key }, (pen) => {
    pen.solids.push(box);
    pen.hitArea(box);
    if (actsNow(sheet, key)) {
      const body = { fill: 'litBright', stroke: sheet.current?.isFailed ? 'bad' : 'litActive', width: 1.5 } as const;
      paintBody(pen, hasWords ? grown(box, 1) : grown(tile, 3), 8, { body, halo: 'litHalo' });
    }
    paintTile(pen, tile, pod.tile, GRADIENTS);
    if (!pod.tile.look && ['ready', 'starting', 'stopping'].includes(pod.tile.state))
      pen.icon('pod', at(tile.midX, tile.midY), 'muted', { size: 13 });
    if (selected && (selected === key || selected === workload)) paintSelection(pen, tile, 6);
    const x = tile.right + gapAfter(pod.tile);
    if (hasWords) paintPodWords(sheet, pen, pod, areaAt(x, place.y, place.right - x, place.height));
  });
}

/** The space between a tile and its name. The ≈ on a corner sticks out into it. */
export function gapAfter({ isAssumed }: Tile): number {
  return isAssumed ? 8 : 5;
}

function paintPodWords(sheet: Sheet, pen: Pen, pod: ShownPod, room: Area): void {
  const due = sheet.cluster.countdowns.find(
    ({ kind, objects }) => (kind === 'eviction' || kind === 'retry') && objects.includes(pod.key),
  );
  const left = due ? timeLeft(sheet, due) : '';
  const isEvicted = due?.kind === 'eviction';
  const retries = due
    ? pod.notes.slice(0, 2).flatMap((note) => [`${note}, next try in ${left}`, `${note}, ${left}`])
    : [];
  const wordings = isEvicted ? [`evicted in ${left}`, left] : [...retries, ...pod.notes];
  const ownLook = pod.tile.state === 'ready' ? JOB : stateLook(pod);
  const look: TextLook = isEvicted ? { ...WARNING, ...(room.width < 30 && { face: 'regular' }) } : ownLook;
  const note = longestThatFits(pen.measure, wordings, room.width, look);
  const role =
    sheet.current && actorsIn(sheet.current).find((actor) => actor.part === 'pod' && actor.pod === pod.key)?.name;
  const own = objectName(pod.key);
  const names = [
    ...(role && role !== own ? [role] : []),
    ...namesWithKind(sheet, pen, pod, room.width - 1),
    ...nameForms(own).slice(1),
    own,
  ];
  if (room.width < 76) {
    const name = longestThatFits(pen.measure, [...names, 'Pod'], room.width, STRONG);
    pen.text(look !== JOB && note.length > 0 ? note : name, room.x, room.midY);
    return;
  }
  pen.text(podName(pen, pod, names, room.width - 1), room.x, room.midY - (note.length > 0 ? 6 : 0));
  pen.text(note, room.x, room.midY + 6.3);
}

/** Only the forms that fit all pods of the workload, so that they are named alike. */
function namesWithKind({ open }: Sheet, pen: Pen, { key, workload }: ShownPod, width: number): readonly string[] {
  const siblings = open.flatMap(({ pods }) => pods).filter((pod) => workload !== '' && pod.workload === workload);
  const forms = [(name: string) => `Pod ${name}`, (name: string) => `Pod ${withShortNames(name)}`];
  const fits = (text: string): boolean => longestThatFits(pen.measure, [text], width, STRONG).length > 0;
  return forms
    .filter((form) => siblings.every((pod) => fits(form(objectName(pod.key)))))
    .map((form) => form(objectName(key)));
}

/** The colour of the pod's state in the legend. */
export function stateLook({ tile: { state } }: ShownPod): TextLook {
  if (state === 'planned' || state === 'none' || STATES[state].tone === 'idle') return JOB;
  return { ink: shadesOf(STATES[state].tone).text, face: 'strong' };
}

function podName(pen: Pen, { key }: ShownPod, names: readonly string[], width: number): readonly Run[] {
  const whole = longestThatFits(pen.measure, names, width, STRONG);
  return whole.length > 0 ? whole : fittedName(pen.measure, { text: objectName(key), size: 11, ...STRONG }, width);
}

/** A tile of less than the usual size has no room for a symbol of two letters. */
export function paintSmallTile(pen: Pen, box: Area, tile: Tile): void {
  const { look } = tile;
  const isCramped = look !== undefined && look.symbol.length > 1 && box.width < TILE;
  paintTileIn(pen, box, isCramped ? { ...tile, look: { ...look, symbol: '' } } : tile, GRADIENTS);
}

/** For a list of one workload's pods. In a narrow one all names lose their start, so that the lines look alike. */
export function listedName({ measure }: Pen, { key }: ShownPod, width: number): readonly Run[] {
  return fittedName(
    measure,
    { text: objectName(key), size: 11, ...STRONG },
    width < 90 ? Math.min(width, 58) : width,
    'in-workload',
  );
}

export function objectName(object: string): string {
  return object.slice(object.lastIndexOf('/') + 1);
}

function addEmptyPlace(sheet: Sheet, machine: ShownMachine, room: Area): void {
  const box = areaAt(room.x + 4, room.midY - 10, 20, 20);
  sheet.add('wires', { key: `no pods ${machine.name}`, role: 'decoration', box }, (pen) =>
    pen.rect(box, 6, { stroke: 'quiet', dashes: '2 3' }),
  );
  const words = [machine.isNode ? 'no app pods' : 'no pods'];
  addWords(sheet, machine, areaAt(box.right + 6, room.midY - 6, room.right - box.right - 6, 12), words);
}

/** A click on the words opens the node. */
function addWords(sheet: Sheet, { name, isNode }: ShownMachine, box: Area, words: readonly string[]): void {
  const runs = longestThatFits(sheet.scene.measure, words, box.width, JOB);
  if (runs.length === 0) return;
  sheet.add(
    'bodies',
    { key: `count ${name}`, role: 'card', box, object: isNode ? `nodes/${name}` : undefined },
    (pen) => {
      pen.solids.push(box);
      pen.text(runs, box.x, box.midY);
    },
  );
}

function addCrowd(sheet: Sheet, machine: ShownMachine, pods: readonly ShownPod[], room: Area): void {
  const height = Math.min(
    room.height - 15,
    CELL_PITCH * Math.ceil(pods.length / Math.floor((room.width - 1) / CELL_PITCH)),
  );
  const box = areaAt(room.x + 3, room.midY - (height + 11) / 2, room.width - 3, height);
  sheet.tiles.get(machine.name)?.set('', areaAt(box.x, box.y, TILE, height + 13));
  sheet.add('bodies', { key: `crowd ${machine.name}`, role: 'card', box, object: `nodes/${machine.name}` }, (pen) => {
    pen.solids.push(box);
    paintCells(pen, pods, box);
  });
  const ready = pods.filter(({ tile }) => tile.state === 'ready').length;
  const words = [`${podCount(pods.length)}, ${ready} ready`, podCount(pods.length), `${pods.length}`];
  addWords(sheet, machine, areaAt(box.x, box.bottom + 1, box.width, 12), words);
}

/** In an opened node each pod can be selected, however many there are. */
function addAllCells(sheet: Sheet, machine: ShownMachine, pods: readonly ShownPod[], room: Area): void {
  let pitch = PITCH;
  while (pitch > 2 && Math.floor(room.width / pitch) * Math.floor(room.height / pitch) < pods.length) pitch--;
  const across = Math.floor(room.width / pitch);
  for (const [index, { key, label, tile }] of pods.entries()) {
    const size = (CELL * pitch) / CELL_PITCH;
    const box = areaAt(
      Math.round(room.x + 2) + (index % across) * pitch,
      room.y + Math.floor(index / across) * pitch,
      size,
      size,
    );
    sheet.tiles.get(machine.name)?.set(key, box);
    sheet.add('bodies', { key, role: 'card', box, label, object: key }, (pen) => {
      pen.solids.push(box);
      pen.raw(`<g transform="translate(${box.x} ${box.y}) scale(${pitch / CELL_PITCH})">`);
      paintCell(pen, at(0, 0), tile);
      pen.raw('</g>');
      if (key === sheet.scene.selected || actsNow(sheet, key)) paintSelection(pen, box, 3);
    });
  }
}
