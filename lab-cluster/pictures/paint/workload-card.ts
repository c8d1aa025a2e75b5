// The inside of a workload's card in its three forms: one row, a tile for each pod, and a row for each pod.
import type { Card, PodState, PodTile, WorkloadFacts } from '../diagram-types.ts';
import { grown } from '../layout/boxes.ts';
import { DESCRIBED, imageText, kindAndImage, LABELS, podRowsIn } from '../layout/card-sizes.ts';
import type { Box, PlacedCard, Point } from '../layout-types.ts';
import { nameForms } from '../legend/short-names.ts';
import { stateWords } from '../legend/states.ts';
import { stateInk } from '../legend/tones.ts';
import { CHIP_PADDING, muted, nameRuns, paintChip, paintHead } from './card-pieces.ts';
import { podLabel, readyCount, statusWords } from './card-words.ts';
import { changeOf, changeRuns, newValue } from './changes.ts';
import { boxAt } from './geometry.ts';
import type { Ink } from './inks.ts';
import type { Pen } from './pen.ts';
import { CELL, paintCell, paintTile, TILE } from '../legend/pod-tile.ts';
import { hueOf, type Situation } from './situation.ts';
import { comparedRuns, firstThatFits, type Run, shortened, widthOf } from './words.ts';

interface Workload {
  readonly situation: Situation;
  readonly card: Card;
  readonly facts: WorkloadFacts;
  readonly box: PlacedCard;
}

const POD = muted('Pod\u2002');
const TILE_STEP = TILE + 3;
const CELL_STEP = CELL + 3;

/** The one tile of a row shows the first of these states that a pod has. */
const ROW_STATES: readonly PodState[] = ['failing', 'waiting', 'ready', 'starting', 'planned', 'stopping', 'done'];
/** Without room for all pods, those with a low rank stay. */
const RANKS: Readonly<Record<PodState, number>> = {
  failing: 1,
  waiting: 2,
  starting: 3,
  ready: 3,
  planned: 3,
  stopping: 4,
  done: 4,
};

export function paintWorkload(pen: Pen, workload: Workload): void {
  if (workload.box.form !== 'card') paintRow(pen, workload);
  else if (podRowsIn(workload.box) === 0) paintTiles(pen, workload);
  else paintPodRows(pen, workload);
}

/** The pods that have a row at the level Labels, each with the middle of its row. */
export function podRows(
  situation: Situation,
  facts: WorkloadFacts,
  box: PlacedCard,
): readonly { pod: PodTile; y: number }[] {
  const pods = chosenPods(situation, facts.pods, box.form === 'card' ? podRowsIn(box) : 0);
  return pods.map((pod, index) => ({ pod, y: box.y + LABELS.head + LABELS.row * (index + 0.5) }));
}

/** Keeps the order. Without room for all, the selected and the failing pods stay. */
function chosenPods({ selected }: Situation, pods: readonly PodTile[], room: number): readonly PodTile[] {
  if (pods.length <= room) return pods;
  const rank = (pod: PodTile): number => (pod.key === selected || pod.isRemoved ? 0 : RANKS[pod.state]);
  const kept = new Set([...pods].sort((a, b) => rank(a) - rank(b)).slice(0, room));
  return pods.filter((pod) => kept.has(pod));
}

function paintRow(pen: Pen, { situation, card, facts, box }: Workload): void {
  const y = box.y + box.height / 2;
  const isDescribed = box.height >= DESCRIBED.row;
  const corner = { x: box.x + (isDescribed ? 5 : 3), y: y - TILE / 2 };
  const state = ROW_STATES.find((one) => facts.pods.some((pod) => pod.state === one));
  const alike = facts.pods.filter((pod) => pod.state === state);
  const pod = alike.find(({ isOld }) => !isOld) ?? alike[0];
  paintTile(pen, corner, { look: card.look, state: pod?.state ?? 'none', isOld: pod?.isOld });
  const marked = facts.pods.find(({ key }) => key === situation.selected);
  if (marked && marked.key !== card.key)
    paintSelection(pen, situation, marked, boxAt(corner.x + 1, corner.y + 1, TILE - 2, TILE - 2), 5);
  const name: Run = { text: card.name, ink: 'strong', face: 'strong' };
  const [left, right] = [corner.x + 28, box.x + box.width - 6];
  const counts = countsOf(facts).map((text): readonly Run[] => [{ text, ink: inkOf(card, facts) }]);
  if (isDescribed) {
    pen.text(nameRuns(pen, card, name, right - left), left, y - 6);
    const taken = pen.text(firstThatFits(pen.measure, counts, right - left - 1), right - 1, y + 8, 'end');
    pen.text(
      firstThatFits(pen.measure, [kindAndImage(card), card.kind].map(muted), right - left - (taken && taken + 6)),
      left,
      y + 8,
    );
    return;
  }
  const whole = firstThatFits(pen.measure, counts, right - left - widthOf(pen.measure, [name]) - 4);
  const count =
    whole.length > 0 || facts.podCount < 2 ? whole : firstThatFits(pen.measure, counts.slice(-1), (right - left) / 2);
  const used = pen.text(count, right - 1, y, 'end');
  pen.text(nameRuns(pen, card, name, right - left - (used && used + 4)), left, y);
}

/**
 * Longest first. One healthy pod needs no count. A bare number never stands for "2/3", because it would hide the
 * missing pod.
 */
function countsOf(facts: WorkloadFacts): readonly string[] {
  const { count, podCount } = facts;
  const [, ready, wanted] = /^(\d+)\/(\d+)$/.exec(count) ?? [];
  const reason =
    facts.trouble === undefined ? [] : statusWords(facts).map((text) => (podCount > 1 ? `${count} · ${text}` : text));
  if (ready !== wanted) return [...reason, count];
  if (podCount === 1) return reason;
  return [...reason, count, ready ?? String(podCount)];
}

/**
 * The ink of its count and its trouble. Only a workload whose pods are all ready is green, and never an assumed one.
 */
function inkOf({ assumed }: Card, { trouble, pods, count }: WorkloadFacts): Ink {
  if (trouble !== undefined) return stateInk(trouble);
  const [ready, wanted] = count.split('/');
  const existing = pods.filter(({ state }) => state !== 'planned');
  const isReady = ready === wanted && existing.length > 0 && existing.every(({ state }) => state === 'ready');
  return isReady && assumed.length === 0 ? stateInk('ready') : 'muted';
}

function paintTiles(pen: Pen, workload: Workload): void {
  const { card, facts, box } = workload;
  const [y, right] = [box.y + box.height - 18, box.x + box.width - 10];
  // Tiles move closer before they become cells.
  const step = facts.podCount * TILE_STEP > box.width - 13 ? TILE_STEP - 1 : TILE_STEP;
  const room = Math.floor((box.width - 13) / step);
  let end = box.x + 8;
  const countWidth = widthOf(pen.measure, muted(facts.count)) + 7;
  const isHeadFull = pen.measure(card.name, 12, 'strong') + countWidth > box.width - 41;
  if (facts.podCount > room) {
    const width = box.width - 16 - (isHeadFull && box.width - countWidth > 76 ? countWidth + 2 : 0);
    end = paintCells(pen, workload, facts.pods, boxAt(end, y - 9.5, width, 2 * CELL_STEP), facts.podCount);
  } else {
    if (facts.pods.length === 0) paintTile(pen, { x: end, y: y - TILE / 2 }, { look: card.look, state: 'none' });
    for (const [index, pod] of facts.pods.entries())
      paintPod(pen, workload, pod, { x: end + index * step, y: y - TILE / 2 });
    end += Math.max(1, facts.pods.length) * step;
  }
  const count: Run = { text: facts.count, ink: inkOf(card, facts) };
  const isDescribed = box.height >= DESCRIBED.card;
  const kind =
    card.kind === 'Pod' && card.presence === 'planned'
      ? muted(card.kind)
      : before({ text: card.kind, ink: 'muted' }, count);
  // A long image gets the whole line, so that its tag can be read.
  const hasBoth = isDescribed && pen.measure(kindAndImage(card), 12, 'regular') <= box.width - 18;
  const usual = hasBoth ? podCounts(card, facts) : [kind];
  const statuses = statusesOf(card, facts);
  // The count moves to the head if that has room, so that the foot can keep the reason.
  const withStatus = statuses.flatMap((status) => {
    if (facts.trouble === undefined) return [before(status, count)];
    return [[count, { ...count, text: ' · ' }, status], ...(isHeadFull ? [] : [[status]])];
  });
  const foot = firstThatFits(pen.measure, [...(statuses.length > 0 ? withStatus : usual), [count]], right - end - 3);
  pen.text(foot, right, y, 'end');
  const lacksCount = !usual.includes(foot) && !foot.some(({ text }) => text.endsWith(count.text));
  const lacksStatus = !statuses.some((status) => foot.includes(status));
  const asides: (readonly Run[])[] = [];
  if (lacksCount) asides.push([count], ...countsOf({ ...facts, trouble: undefined }).map(muted));
  else if (lacksStatus) asides.push(...statuses.map((status) => [status]));
  if (!hasBoth && foot !== kind) asides.push(muted(card.kind));
  paintHead(pen, card, boxAt(box.x + 9, box.y + 3, box.width - 19, 23), { iconInk: `line${hueOf(card)}`, asides });
  if (!isDescribed) return;
  const image = shortened(pen.measure, muted(hasBoth ? kindAndImage(card) : imageText(card)), box.width - 18);
  pen.field('images', () => pen.text(newImage(pen, card, box.width - 18) ?? image, box.x + 10, box.y + 33));
}

/** Longest first: `3/3 pods ready`, `3/3 ready`. */
function podCounts(card: Card, facts: WorkloadFacts): readonly (readonly Run[])[] {
  const { count } = facts;
  const plain = readyCount(count);
  const texts =
    plain === count || card.kind === 'Pod'
      ? [plain]
      : [`${count} ${count.endsWith('/1') ? 'pod' : 'pods'} ready`, plain];
  return texts.map((text) => [{ text, ink: facts.trouble ? 'muted' : inkOf(card, facts) }]);
}

function before(first: Run, second: Run): readonly Run[] {
  return [first, { ...second, text: `\u2002${second.text}` }];
}

/** The longest first. A port is no news beside the tiles. */
function statusesOf(card: Card, facts: WorkloadFacts): readonly Run[] {
  const { status, trouble } = facts;
  if (trouble !== undefined) return statusWords(facts).map((text) => ({ text, ink: stateInk(trouble) }));
  if (status !== '' && !/^ports? /.test(status)) return muted(status);
  return card.kind === 'CronJob' && card.facts[0] !== undefined ? muted(card.facts[0]) : [];
}

function paintPod(pen: Pen, { situation, card }: Workload, pod: PodTile, corner: Point): void {
  const box = boxAt(corner.x, corner.y, TILE, TILE);
  asPod(pen, pod, grown(box, 1), () => paintTile(pen, corner, { ...pod, look: card.look }));
  if (pod.key !== card.key) paintSelection(pen, situation, pod, box, 6);
}

/** A planned pod is no object yet, so a click on it chooses its workload. */
function asPod(pen: Pen, pod: PodTile, box: Box, draw: () => void): void {
  pen.fields.push({ part: 'pods', box: grown(box, box.width > box.height ? -4 : -2) });
  if (pod.state === 'planned') return draw();
  pen.target({ kind: 'pod', key: pod.key, label: podLabel(pod), box }, () => {
    if (box.height >= TILE) pen.hitArea(box);
    draw();
  });
}

function paintSelection(pen: Pen, { selected }: Situation, pod: PodTile, box: Box, radius: number): void {
  if (pod.key !== selected) return;
  pen.rect(grown(box, 3), radius + 3, { stroke: 'strong', width: 2 });
}

/** Fills the area column by column, and counts the pods that have no cell. Returns where it ends. */
function paintCells(
  pen: Pen,
  { situation, card }: Workload,
  pods: readonly PodTile[],
  area: Box,
  total: number,
): number {
  const rows = Math.floor(area.height / CELL_STEP);
  const roomIn = (width: number): number => rows * Math.max(0, Math.floor((width + 3) / CELL_STEP));
  const fitsAll = total <= Math.min(pods.length, roomIn(area.width));
  const shown = chosenPods(
    situation,
    pods,
    roomIn(area.width - (fitsAll ? 0 : widthOf(pen.measure, muted(`+${total}`)) + 4)),
  );
  for (const [index, pod] of shown.entries()) {
    const box = boxAt(area.x + Math.floor(index / rows) * CELL_STEP, area.y + (index % rows) * CELL_STEP, CELL, CELL);
    asPod(pen, pod, box, () => paintCell(pen, box, { ...pod, look: card.look }));
    paintSelection(pen, situation, pod, grown(box, -1), 2);
  }
  const end = area.x + Math.ceil(shown.length / rows) * CELL_STEP;
  if (shown.length >= total) return end;
  return (
    end +
    3 +
    pen.text(
      shortened(pen.measure, muted(`+${total - shown.length}`), area.x + area.width - end),
      end,
      area.y + (area.height - 3) / 2,
    )
  );
}

function paintPodRows(pen: Pen, workload: Workload): void {
  const { situation, card, facts, box } = workload;
  const [left, right, y] = [box.x + 10, box.x + box.width - 10, box.y + box.height - 13];
  paintHead(pen, card, boxAt(box.x + 9, box.y, box.width - 19, 36), {
    iconInk: `line${hueOf(card)}`,
    size: 13,
    asides: [muted(card.kind)],
  });
  const image = newImage(pen, card, right - left) ?? imageRuns(pen, card, right - left);
  pen.field('images', () => pen.text(image, left, box.y + 37));
  const rows = podRows(situation, facts, box);
  for (const row of rows) paintPodRow(pen, workload, row.pod, row.y);
  if (rows.length === 0) {
    const middle = box.y + LABELS.head + LABELS.row / 2;
    paintTile(pen, { x: box.x + 9, y: middle - TILE / 2 }, { look: card.look, state: 'none' });
    pen.text(shortened(pen.measure, muted('no pods'), box.width - 47), box.x + 37, middle);
  }
  const replicas = changeOf(card, 'replicas');
  const statuses = replicas !== undefined && facts.trouble === undefined ? [] : footStatuses(card, facts);
  const fitting = firstThatFits(pen.measure, statuses, right - left - widthOf(pen.measure, muted(facts.count)) - 8);
  const status = fitting.length > 0 ? fitting : (statuses.at(-1) ?? []);
  const counts = podCounts(card, facts).map((runs) => (replicas ? [...runs, newValue(replicas.to)] : runs));
  const count = firstThatFits(pen.measure, counts, right - left - widthOf(pen.measure, status) - 8);
  const start =
    left + 8 + pen.text(count.length > 0 ? count : shortened(pen.measure, muted(facts.count), right - left), left, y);
  const others = facts.pods.filter((pod) => !rows.some((row) => row.pod === pod));
  if (facts.podCount > rows.length && rows.length > 0) {
    const width = Math.min(
      right - start,
      others.length < facts.podCount - rows.length ? Infinity : others.length * CELL_STEP - 3,
    );
    paintCells(
      pen,
      workload,
      others,
      boxAt(right - width, y - CELL / 2, width, CELL_STEP),
      facts.podCount - rows.length,
    );
  } else pen.text(shortened(pen.measure, status, right - start), right, y, 'end');
}

/** The rows of the pods have the word of the state, so the foot may have the reason alone. */
function footStatuses(card: Card, facts: WorkloadFacts): readonly (readonly Run[])[] {
  const { trouble, status, podCount } = facts;
  if (trouble === undefined) return [muted(status || (card.facts[0] ?? ''))];
  const texts = statusWords(facts).toSpliced(1, 0, ...(podCount > 0 ? [status] : []));
  return texts.map((text) => [{ text, ink: stateInk(trouble) }]);
}

/** Undefined unless a draft changes the image. */
function newImage({ measure }: Pen, card: Card, width: number): readonly Run[] | undefined {
  const change = changeOf(card, 'image');
  if (change === undefined) return undefined;
  const wordings = changeRuns(change);
  const whole = firstThatFits(measure, wordings, width);
  return whole.length > 0 ? whole : shortened(measure, wordings.at(-1) ?? [], width);
}

function imageRuns({ measure }: Pen, card: Card, width: number): readonly Run[] {
  const { images = [] } = card;
  if (images.length === 0) return [];
  const labelled = [images.join(', '), imageText(card)].map((text): readonly Run[] => [
    ...muted('image\u2002'),
    { text, face: 'mono' },
  ]);
  const whole = firstThatFits(measure, labelled, width);
  return whole.length > 0 ? whole : shortened(measure, [{ text: imageText(card), face: 'mono' }], width);
}

function paintPodRow(pen: Pen, workload: Workload, pod: PodTile, y: number): void {
  const { situation, card, facts, box } = workload;
  const row = boxAt(box.x + 4, y - LABELS.row / 2, box.width - 8, LABELS.row);
  const [left, right] = [box.x + 37, box.x + box.width - 9];
  asPod(pen, pod, row, () => {
    if (situation.selected === pod.key && pod.key !== card.key) pen.rect(row, 8, { stroke: 'strong', width: 2 });
    paintTile(pen, { x: box.x + 9, y: y - TILE / 2 }, { ...pod, look: card.look });
    const names = nameForms(pod.name, pod.key === card.key ? 'alone' : 'in-workload').map((text): readonly Run[] => [
      { text, face: 'mono' },
    ]);
    const notes = podNotes(pod, facts);
    // A generated name gives way to a label that a Service asks for.
    const isGenerated = /-[a-z0-9]{5}$/.test(pod.name) && pod.name !== card.name;
    const yields = isGenerated && situation.linesTo.get(card.key)?.some(({ role }) => role === 'selects');
    const kept = yields ? Math.min(widthOf(pen.measure, names.at(-1) ?? []), 80) : widthOf(pen.measure, names[0] ?? []);
    const room = right - left - 6 - kept;
    const used =
      notes.length === 0
        ? paintLabel(pen, workload, pod, boxAt(right - room, y, room, 0))
        : pen.text(noteBeside(pen, notes, names, right - left - 6), right, y, 'end');
    const width = right - left - (used && used + 6);
    // Kubernetes makes up the end of the name when it creates the pod.
    const isUnnamed = pod.state === 'planned' && pod.name.endsWith('…') && situation.diagram.source === 'cluster';
    const wordings = isUnnamed ? [muted('new pod')] : [[...POD, ...(names[0] ?? [])], ...names];
    const name = firstThatFits(pen.measure, wordings, width);
    pen.text(name.length > 0 ? name : shortened(pen.measure, names[0] ?? [], width), left, y);
  });
}

/** A note loses its details before the name loses more than its hash. */
function noteBeside(
  { measure }: Pen,
  notes: readonly (readonly Run[])[],
  names: readonly (readonly Run[])[],
  width: number,
): readonly Run[] {
  const usual = widthOf(measure, names.at(-2) ?? names[0] ?? []);
  const beside = firstThatFits(measure, notes, width - usual);
  return beside.length > 0
    ? beside
    : firstThatFits(measure, notes.slice(-1), width - Math.min(80, widthOf(measure, names.at(-1) ?? [])));
}

/** The longest first. The foot of the card has the reason of its only pod. */
function podNotes(
  { state, note, isRemoved }: PodTile,
  { status, podCount }: WorkloadFacts,
): readonly (readonly Run[])[] {
  if (isRemoved) return ['to be removed', 'will go'].map((text) => [{ text, ink: 'link' }]);
  if (state === 'ready' || state === 'planned') return note === '' ? [] : [muted(note), muted(note.replace(/,.*/, ''))];
  const reason = note === status && podCount === 1 ? '' : note;
  return stateWords(state, reason).map((text) => [{ text, ink: stateInk(state) }]);
}

/** The label that a Service asks for. It has the workload's colour if the pod is an endpoint. Returns the width. */
function paintLabel(pen: Pen, { situation, card }: Workload, pod: PodTile, area: Box): number {
  const selecting = (situation.linesTo.get(card.key) ?? []).filter(({ role }) => role === 'selects');
  const missed = selecting
    .flatMap(({ key }) => situation.problemsOnLine.get(key) ?? [])
    .find(({ near }) => card.labels.includes(near?.value ?? ''));
  const text = missed?.near?.value ?? card.labels[0];
  if (text === undefined) return 0;
  const isEndpoint =
    !missed && selecting.some(({ endpoints }) => endpoints?.includes(pod.key) ?? pod.state === 'planned');
  const styled = (label: string): readonly Run[] =>
    missed
      ? comparedRuns(label, missed.wrong?.value ?? '', 'near')
      : [{ text: label, face: 'mono', ink: isEndpoint ? 'strong' : 'text' }];
  const runs = firstThatFits(
    pen.measure,
    [text, text.replace(/^[^=]*\//, '…/')].map(styled),
    area.width - 2 * CHIP_PADDING,
  );
  if (runs.length === 0) return 0;
  const width = widthOf(pen.measure, runs) + 2 * CHIP_PADDING;
  paintChip(pen, runs, area.x + area.width - width, area.y, isEndpoint ? `chip${hueOf(card)}` : 'label');
  return width;
}
