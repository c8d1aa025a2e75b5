// Paints the band of a rollout: one card for each ReplicaSet, StatefulSet, DaemonSet or Job, with its pods and the
// number that it wants.
import { counted } from '../../../base/text/phrases.ts';
import { listsBy } from '../../layout/lists.ts';
import { TILE } from '../../legend/pod-tile.ts';
import { ABSENT, paintShape, STACK_RISE, shapeOf } from '../../legend/shapes.ts';
import { fittedName } from '../../legend/short-names.ts';
import { STATES } from '../../legend/states.ts';
import { longestThatFits, paintArrow } from '../../paint/marks.ts';
import type { Pen, Style } from '../../paint/pen.ts';
import { firstThatFits, type Run, widthOf } from '../../paint/words.ts';
import type { ShownPod } from '../architecture-types.ts';
import { type Area, areaAt, walk } from '../area.ts';
import { JOB, paintSelection, STRONG } from '../component-box.ts';
import { objectName, paintSmallTile } from '../node-pods.ts';
import type { Sheet } from '../sheet.ts';
import type { PodSet } from './rollout-types.ts';

const MAX_CARD_WIDTH = 560;
const GAP = 24;
/** A lower card has one line. */
const TWO_ROWS = 44;
/** A higher card has a row for its template. */
const THREE_ROWS = 58;

export function addSetCards(sheet: Sheet, sets: readonly PodSet[], pods: readonly ShownPod[], band: Area): void {
  const width = Math.min(MAX_CARD_WIDTH, (band.width + GAP) / sets.length - GAP);
  const left = band.midX - (sets.length * (width + GAP) - GAP) / 2;
  const byOwner = listsBy(pods, ({ owner }) => owner);
  for (const [index, set] of sets.entries()) {
    const box = areaAt(left + index * (width + GAP), band.y + STACK_RISE, width, band.height - STACK_RISE);
    addCard(sheet, set, byOwner.get(set.object) ?? [], box);
    if (sets[index - 1]?.workload !== set.workload || set.kind !== 'ReplicaSet') continue;
    sheet.add('wires', { key: `before ${set.object}`, role: 'line' }, (pen) =>
      paintArrow(pen, walk(box.x - GAP + 4, box.midY, { x: box.x - 3 }), { ink: 'edge', width: 1.3 }),
    );
  }
}

/** `2 ready, 1 starting` */
export function countsByState(pods: readonly ShownPod[]): string {
  const groups = listsBy(pods, ({ tile }): string => tile.state);
  return Object.keys(STATES)
    .flatMap((state) => (groups.has(state) ? [`${groups.get(state)?.length} ${state}`] : []))
    .join(', ');
}

export function setText(set: PodSet, pods: readonly ShownPod[]): string {
  const { kind, object, presence, age, template, wanted, completions } = set;
  const title = `${kind} ${objectName(object)}`;
  const has = pods.length === 0 ? 'no pods' : `${counted(pods.length, 'pod')}: ${countsByState(pods)}`;
  if (presence === 'not created') return `${title} has not been created yet.`;
  if (presence === 'deleted')
    return pods.length === 0 ? `${title} was deleted.` : `${title} was deleted, and has left ${has}.`;
  if (kind === 'Pod') return `${title} is ${pods[0]?.words[0] ?? 'stored'}.`;
  const facts = [age, template].filter(Boolean).join(', ');
  const wish = wanted ? `wants ${counted(wanted.after, 'pod')}, and ` : '';
  const progress = completions ? `has completed ${completions.done} of ${completions.needed} runs, and ` : '';
  return `${title}${facts && ` (${facts})`} ${wish}${progress}has ${has}.`;
}

function addCard(sheet: Sheet, set: PodSet, pods: readonly ShownPod[], box: Area): void {
  const { object, kind, presence } = set;
  const facts = {
    key: `set ${object}`,
    box,
    label: setText(set, pods),
    object: presence === 'present' ? object : undefined,
  };
  sheet.add('bodies', { ...facts, role: 'card' }, (pen) => {
    pen.solids.push(box);
    paintShape(pen, shapeOf(kind), box, styleOf(sheet, set));
    if (sheet.scene.selected === object) paintSelection(pen, box, 8);
    const inner = areaAt(box.x + 9, box.y, box.width - 18, box.height);
    if (box.height < TWO_ROWS) paintLine(pen, set, inner);
    else paintRows(pen, set, pods, inner);
  });
}

function paintLine(pen: Pen, set: PodSet, box: Area): void {
  const used = pen.text(wishRuns(pen, set, box.width * 0.45), box.right, box.midY, 'end');
  pen.text(titleRuns(pen, set, box.width - used - 8, set.age ?? set.kind), box.x, box.midY);
}

/** The template stands beside the title if it has room there, and otherwise above the number of wanted pods. */
function paintRows(pen: Pen, set: PodSet, pods: readonly ShownPod[], box: Area): void {
  const isHigh = box.height >= THREE_ROWS;
  const titleY = box.y + (isHigh ? 15 : 12);
  const room = box.width * (pods.length === 0 ? 1 : 0.55);
  const title = pen.text(titleRuns(pen, set, box.width, set.kind), box.x, titleY);
  const wish = pen.text(wishRuns(pen, set, room), box.right, box.bottom - 13, 'end');
  const template = (width: number): readonly Run[] => longestThatFits(pen.measure, templateWords(set), width, JOB);
  if (!isHigh) pen.text(template(box.width - title - 10), box.right, titleY, 'end');
  const used = isHigh ? Math.max(wish, pen.text(template(room), box.right, box.bottom - 28, 'end')) : wish;
  const size = box.height >= TWO_ROWS + 6 ? TILE : 16;
  paintPods(pen, pods, areaAt(box.x, box.bottom - size - (isHigh ? 9 : 5), box.width - used - 6, size));
}

/** The card of the object that the step has written is lit. */
function styleOf({ current, cluster }: Sheet, { object, workload, presence, age }: PodSet): Style {
  const isLit = current?.objects[0] === object && !current.isVerdict;
  if (presence !== 'present') return isLit ? { ...ABSENT, stroke: 'decideActive', width: 2 } : ABSENT;
  if (isLit) return { fill: 'decideFace', stroke: current.isFailed ? 'bad' : 'decideActive', width: 2 };
  const hue = age === 'old' ? 0 : (cluster.looks.get(workload)?.colour ?? 0);
  return { fill: `face${hue}`, stroke: `line${hue}` };
}

function titleRuns({ measure }: Pen, { kind, object, presence }: PodSet, width: number, lead: string): readonly Run[] {
  const name: Run =
    presence === 'present'
      ? { text: objectName(object), size: 11, ...STRONG }
      : { text: objectName(object), size: 11, ...JOB };
  const prefix: Run = { text: `${presence === 'present' ? lead : kind}\u00a0\u00a0`, size: 11, ...JOB };
  // A ReplicaSet that does not exist yet has no name.
  if (presence === 'not created' && kind === 'ReplicaSet') return firstThatFits(measure, [[prefix]], width);
  return widthOf(measure, [prefix, name]) <= width ? [prefix, name] : fittedName(measure, name, width);
}

function wishRuns({ measure }: Pen, set: PodSet, width: number): readonly Run[] {
  return longestThatFits(measure, wishWords(set), width, set.presence === 'present' ? STRONG : JOB);
}

function wishWords({ presence, wanted, completions }: PodSet): readonly string[] {
  if (presence !== 'present') return presence === 'deleted' ? ['deleted'] : ['not created yet', 'not yet'];
  if (completions)
    return [`${completions.done} of ${completions.needed} completed`, `${completions.done}/${completions.needed}`];
  if (wanted === undefined) return [];
  const { before, after } = wanted;
  return before === after ? [`wants ${after}`] : [`wants ${before} → ${after}`, `wants ${after}`];
}

function templateWords({ age, template }: PodSet): readonly string[] {
  const forms = template === undefined ? [] : [template, template.slice(template.lastIndexOf('/') + 1)];
  return age ? [...forms.map((form) => `${age}: ${form}`), age] : forms;
}

/** One tile for each pod, as large as there is room. If even small ones have none, it counts the pods. */
function paintPods(pen: Pen, pods: readonly ShownPod[], room: Area): void {
  const size = [room.height, 16, 9].find((each) => pods.length * (each + 3) - 3 <= room.width);
  if (size === undefined) {
    const ready = pods.filter(({ tile }) => tile.state === 'ready').length;
    const words = [countsByState(pods), `${ready} of ${pods.length} ready`, counted(pods.length, 'pod')];
    pen.text(longestThatFits(pen.measure, words, room.width), room.x, room.midY);
    return;
  }
  const states: readonly string[] = Object.keys(STATES);
  const sorted = pods.toSorted((one, other) => states.indexOf(one.tile.state) - states.indexOf(other.tile.state));
  for (const [index, { tile, label }] of sorted.entries())
    pen.group({ hover: label }, () =>
      paintSmallTile(pen, areaAt(room.x + index * (size + 3), room.midY - size / 2, size, size), tile),
    );
}
