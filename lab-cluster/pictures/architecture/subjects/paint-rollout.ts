// Paints a rollout among other pods: the action's pods by name, and one count per node for the rest.
import { counted } from '../../../base/text/phrases.ts';
import { listsBy } from '../../layout/lists.ts';
import { TILE } from '../../legend/pod-tile.ts';
import { fittedName } from '../../legend/short-names.ts';
import type { Pen } from '../../paint/pen.ts';
import { firstThatFits, type Run } from '../../paint/words.ts';
import { PARTS } from '../../part-table.ts';
import type { Architecture, ShownMachine, ShownPod, Status } from '../architecture-types.ts';
import { type Area, areaAt } from '../area.ts';
import { JOB, paintBody, paintSelection, STRONG } from '../component-box.ts';
import type { FloorPlan } from '../floor-plan.ts';
import { addPods, gapAfter, listedName, namedPlaces, objectName, paintSmallTile, stateLook } from '../node-pods.ts';
import type { Sheet } from '../sheet.ts';
import type { Room } from '../subject-plan.ts';
import { addSetCards, countsByState, setText } from './rollout-cards.ts';
import type { RolloutSubject } from './rollout-types.ts';
import type { SubjectPainter } from './subject-painter.ts';

const ROW_HEIGHT = { least: 27, most: 44 };
/** In a lower row, the name and the state share one line. */
const LINE_HEIGHT = 14.5;
const MIN_ROW_WIDTH = 135;

export const rolloutPainter: SubjectPainter<RolloutSubject> = {
  room,
  openNodes: ({ nodes }) => nodes,
  noteOf: (subject, { pods }) => countOfOthers(subject, pods),
  foldNoteOf,
  podsInCell: (subject, { pods }) => ownPods(subject, pods),
  paintBand: (sheet, subject, band) => addSetCards(sheet, subject.sets, ownPods(subject, allPods(sheet.cluster)), band),
  paintBody: addOwnPods,
  text,
};

/**
 * The usual diagram names every component. It gives way only to a second template, or to other pods that crowd out the
 * names.
 */
function room({ replacesPods, mostOnNode }: RolloutSubject, usual: FloorPlan): Room | undefined {
  const [node] = usual.nodes;
  const isCrowded = node !== undefined && mostOnNode.others > 0 && mostOnNode.all > namedPlaces(node.pods);
  if (!replacesPods && !isCrowded) return undefined;
  // During a replacement, a node can have one pod more than before or after it.
  const rows = Math.min(8, mostOnNode.own + 1);
  return {
    band: { least: 30, most: 72 },
    body: { least: ROW_HEIGHT.least + 2, most: Math.max(2.3, rows) * ROW_HEIGHT.most },
  };
}

function allPods({ planes, workers, waiting }: Architecture): readonly ShownPod[] {
  return [...planes, ...workers].flatMap(({ pods }) => pods).concat(waiting);
}

function isOwn({ sets }: RolloutSubject, { owner }: ShownPod): boolean {
  return sets.some(({ object }) => object === owner);
}

function ownPods(subject: RolloutSubject, pods: readonly ShownPod[]): readonly ShownPod[] {
  return pods.filter((pod) => isOwn(subject, pod));
}

function countOfOthers(subject: RolloutSubject, pods: readonly ShownPod[]): Status {
  const others = pods.filter((pod) => !pod.isHidden && !isOwn(subject, pod));
  const { length } = others;
  const failing = others.filter(({ tile }) => tile.state === 'failing').length;
  if (length === 0) return { tone: 'absent', status: [] };
  const counts = [counted(length, 'other pod'), counted(length, 'other'), `+${length}`];
  if (failing === 0) return { tone: 'absent', status: counts };
  return { tone: 'bad', status: [...counts.map((count) => `${count}, ${failing} failing`), `${failing} failing`] };
}

function foldNoteOf(subject: RolloutSubject, machines: readonly ShownMachine[]): Status | undefined {
  const note = countOfOthers(
    subject,
    machines.flatMap(({ pods }) => pods),
  );
  return note.status.length === 0 ? undefined : note;
}

/** If the names have no room, the pods are tiles or cells, as on a node without a subject. */
function addOwnPods(sheet: Sheet, subject: RolloutSubject, machine: ShownMachine, body: Area): void {
  const order = (pod: ShownPod): number => subject.sets.findIndex(({ object }) => object === pod.owner);
  const pods = ownPods(subject, machine.pods).toSorted((one, other) => order(one) - order(other));
  const mostColumns = Math.max(1, Math.floor(body.width / MIN_ROW_WIDTH));
  const columnsWith = (rowHeight: number): number => Math.ceil(pods.length / Math.floor(body.height / rowHeight));
  const columns = [ROW_HEIGHT.least, LINE_HEIGHT].map(columnsWith).find((count) => count <= mostColumns);
  if (columns === undefined) return addPods(sheet, { ...machine, pods }, body);
  const height = Math.min(ROW_HEIGHT.most, body.height / Math.ceil(pods.length / columns));
  const width = body.width / columns;
  for (const [index, pod] of pods.entries()) {
    const box = areaAt(
      body.x + (index % columns) * width,
      body.y + Math.floor(index / columns) * height + 0.5,
      width,
      height - 1,
    );
    addNamedPod(sheet, pod, subject.sets[order(pod)]?.age ?? pod.version, box);
  }
}

function addNamedPod(sheet: Sheet, pod: ShownPod, age: ShownPod['version'], box: Area): void {
  const { key, label } = pod;
  const { current, scene } = sheet;
  const isLine = box.height < ROW_HEIGHT.least - 1;
  const size = isLine ? Math.min(18, box.height - 3) : TILE;
  const tile = areaAt(box.x + 5, box.midY - size / 2, size, size);
  sheet.add('bodies', { key, role: 'card', box, label, object: key }, (pen) => {
    pen.solids.push(box);
    pen.rect(box, 7, { fill: 'machine', opacity: 0 });
    if (current?.objects[0] === key) {
      const role = PARTS[current.actors[0].part].role === 'decide' ? 'decide' : 'lit';
      paintBody(pen, box, 7, {
        body: { fill: `${role}Face`, stroke: current.isFailed ? 'bad' : `${role}Active`, width: 1.6 },
        halo: undefined,
      });
    }
    paintSmallTile(pen, tile, pod.tile);
    if (scene.selected === key) paintSelection(pen, tile, 6);
    const x = tile.right + gapAfter(pod.tile) + 1;
    const width = box.right - x - 3;
    if (isLine) {
      const used = pen.text(stateRuns(pen, pod, age, Math.max(width - 130, 54)), box.right - 4, box.midY, 'end');
      pen.text(listedName(pen, pod, width - Math.max(used, 54) - 6), x, box.midY);
      return;
    }
    const gap = box.height > 32 ? 7 : 6;
    pen.text(fittedName(pen.measure, { text: objectName(key), size: 11, ...STRONG }, width), x, box.midY - gap);
    pen.text(stateRuns(pen, pod, age, width), x, box.midY + gap);
  });
}

/** `old · ready`. Only the reason of a pod in trouble matters more than its age. */
function stateRuns({ measure }: Pen, pod: ShownPod, age: ShownPod['version'], width: number): readonly Run[] {
  const isInTrouble = pod.tile.state === 'failing' || pod.tile.state === 'waiting';
  const words = isInTrouble ? pod.words : pod.words.slice(-1);
  const choices = words.flatMap((text): Run[][] => {
    const state: Run = { text, size: 11, ...stateLook(pod) };
    return age ? [[{ text: `${age} ·\u00a0`, size: 11, ...JOB }, state], [state]] : [[state]];
  });
  return firstThatFits(measure, choices, width);
}

function text(subject: RolloutSubject, cluster: Architecture): readonly string[] {
  const byOwner = listsBy(allPods(cluster), ({ owner }) => owner);
  const nodes = [...cluster.planes, ...cluster.workers].flatMap(({ name, pods }) => {
    const own = ownPods(subject, pods);
    const [others] = countOfOthers(subject, pods).status;
    if (own.length === 0) return [];
    return [`${name} has ${own.length} of these pods (${countsByState(own)})${others ? ` and ${others}` : ''}.`];
  });
  return [...subject.sets.map((set) => setText(set, byOwner.get(set.object) ?? [])), ...nodes];
}
