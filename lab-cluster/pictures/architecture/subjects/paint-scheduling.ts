// Paints a decision of the scheduler: the pod with its requests in the band, and in each node the room that it had.
import { counted } from '../../../base/text/phrases.ts';
import { RESOURCE_NAMES } from '../../inside/amounts.ts';
import { paintTileIn } from '../../legend/pod-tile.ts';
import { fittedName } from '../../legend/short-names.ts';
import { around } from '../../paint/geometry.ts';
import { longestThatFits } from '../../paint/marks.ts';
import { widthOf } from '../../paint/words.ts';
import type { ShownMachine, Status } from '../architecture-types.ts';
import { type Area, at } from '../area.ts';
import { JOB, paintSelection, STRONG } from '../component-box.ts';
import { addPods, GRADIENTS } from '../node-pods.ts';
import type { Sheet } from '../sheet.ts';
import { addCellBar, addRoomBars } from './room-bars.ts';
import {
  freeIn,
  type NodeFit,
  type NodeRoom,
  RESOURCES,
  requestedResources,
  requestsText,
  requestText,
  roomText,
  type SchedulingSubject,
  withResource,
} from './scheduling-record.ts';
import type { SubjectPainter } from './subject-painter.ts';
import { findPod, nameIn } from './subject-pieces.ts';

/** The text names this many nodes, and counts the others. */
const MAX_NODES_IN_TEXT = 6;
const MAX_OPEN_NODES = 8;
const LESSON = 'Room counts what pods request, not what they use.';

export const schedulingPainter: SubjectPainter<SchedulingSubject> = {
  room: (subject) => ({
    band: { least: 24, most: 38 },
    body: { least: 40, most: requestedResources(subject).length > 0 ? 230 : 110 },
  }),
  openNodes: (subject) => tellingNodes(subject, MAX_OPEN_NODES).map(({ name }) => name),
  noteOf(subject, { name }) {
    const fit = roomOn(subject, name)?.fit;
    return fit && noteOf(fit);
  },
  foldNoteOf: (subject, machines) => countOf(machines.flatMap(({ name }) => roomOn(subject, name) ?? [])),
  podsInCell: () => [],
  newsOf(subject, part) {
    if (part !== 'scheduler') return [];
    const chosen = subject.nodes.find(({ fit }) => fit.type === 'chosen');
    return chosen ? [`picks ${chosen.name}`, 'picks a node'] : ['finds no node', 'no node'];
  },
  paintBand(sheet, subject, band) {
    addPod(sheet, subject, band);
    for (const { name } of sheet.folded) {
      const [node, cell] = [roomOn(subject, name), sheet.cellOf(name)];
      if (node && cell) addCellBar(sheet, subject, node, cell);
    }
  },
  paintBody(sheet, subject, machine, body) {
    const node = roomOn(subject, machine.name);
    if (node === undefined || requestedResources(subject).length === 0) return addPods(sheet, machine, body);
    addRoomBars(sheet, subject, node, body, nodeText(node));
  },
  text(subject) {
    const named = tellingNodes(subject, MAX_NODES_IN_TEXT);
    const rest = subject.nodes.filter((node) => !named.includes(node));
    return [
      `Pod ${nameIn(subject.key)} ${requestWordings(subject)[0]}.`,
      ...subject.nodes.filter((node) => named.includes(node)).map(nodeText),
      ...(rest.length > 0 ? [`Of ${counted(rest.length, 'more node')}: ${countOf(rest).status[0]}.`] : []),
    ];
  },
};

function roomOn({ nodes }: SchedulingSubject, name: ShownMachine['name']): NodeRoom | undefined {
  return nodes.find((node) => node.name === name);
}

/**
 * The chosen node, then one for each kind of refusal, then the others. Among equals, the one with the most room comes
 * first.
 */
function tellingNodes(subject: SchedulingSubject, most: number): readonly NodeRoom[] {
  const [resource = 'cpu'] = subject.nodes.flatMap(({ fit }) => (fit.type === 'lacks' ? fit.resources : []));
  const candidates = subject.nodes
    .filter(({ fit }) => fit.type !== 'unchecked' && !(fit.type === 'refused' && fit.isUsual))
    .sort((one, other) => freeIn(other[resource]) - freeIn(one[resource]));
  const kinds = new Map<string | undefined, NodeRoom>();
  for (const node of candidates.toReversed())
    if (node.fit.type !== 'fits') kinds.set(noteOf(node.fit).status.at(-1), node);
  const chosen = candidates.filter(({ fit }) => fit.type === 'chosen');
  const examples = candidates.filter((node) => [...kinds.values()].includes(node));
  return [...new Set([...chosen, ...examples, ...(candidates.length > 0 ? candidates : subject.nodes)])].slice(0, most);
}

function noteOf(fit: NodeFit): Status {
  switch (fit.type) {
    case 'chosen':
      return { tone: 'chosen', status: ['fits: chosen', 'chosen'] };
    case 'fits':
      return { tone: 'good', status: ['fits'] };
    case 'unchecked':
      return { tone: 'absent', status: ['not checked'] };
    case 'refused':
      return { tone: fit.isUsual ? 'absent' : 'bad', status: fit.wordings };
    case 'lacks': {
      const lacking = { cpu: ['lacks CPU'], memory: ['lacks memory'], both: ['lacks CPU and memory', 'lacks both'] };
      return { tone: 'bad', status: lacking[fit.resources.length > 1 ? 'both' : (fit.resources[0] ?? 'cpu')] };
    }
  }
}

function countOf(nodes: readonly NodeRoom[]): Status {
  const count = (...types: readonly NodeFit['type'][]): number =>
    nodes.filter(({ fit }) => types.includes(fit.type)).length;
  const fitting = count('fits', 'chosen');
  const counts = [
    [fitting, fitting === 1 ? 'fits' : 'fit'],
    [count('lacks'), 'without room'],
    [count('refused'), 'ruled out'],
    [count('unchecked'), 'not checked'],
  ] as const;
  const parts = counts.filter(([amount]) => amount > 0).map(([amount, words]) => `${amount} ${words}`);
  if (fitting > 0) return { tone: parts.length === 1 ? 'good' : 'absent', status: [parts.join(', '), parts[0] ?? ''] };
  return count('unchecked') > 0
    ? { tone: 'absent', status: [parts.join(', ')] }
    : { tone: 'bad', status: [parts.join(', '), 'none fits'] };
}

function nodeText(node: NodeRoom): string {
  const amounts = RESOURCES.map((resource) => {
    const room = node[resource];
    return `${roomText(resource, freeIn(room))} of ${withResource(resource, roomText(resource, room.allocatable))}`;
  });
  const verdicts: Partial<Record<NodeFit['type'], string>> = {
    chosen: 'fits and was chosen',
    unchecked: 'was not checked',
  };
  return `${node.name} ${verdicts[node.fit.type] ?? noteOf(node.fit).status[0]}. It had ${amounts.join(' and ')} free.`;
}

function requestWordings(subject: SchedulingSubject): readonly string[] {
  const resources = requestedResources(subject);
  if (resources.length === 0) return ['requests no CPU or memory', 'no requests'];
  const brief = resources.map(
    (resource) => `${RESOURCE_NAMES[resource]} ${requestText(resource, subject.requests[resource])}`,
  );
  return [`requests ${requestsText(subject, resources)}`, brief.join(', ')];
}

function addPod(sheet: Sheet, subject: SchedulingSubject, band: Area): void {
  const { key } = subject;
  const pod = findPod(sheet.cluster, key);
  const wordings = requestWordings(subject);
  const label = `${pod?.label ?? `Pod ${nameIn(key)}`}. It ${wordings[0]}.`;
  sheet.add('bodies', { key: 'scheduled pod', role: 'card', box: band, label, object: key }, (pen) => {
    const { measure } = pen;
    const tile = around(at(band.x + 20, band.midY), Math.min(11, band.height / 2 - 3));
    pen.solids.push(band);
    pen.rect(band, 9, { fill: 'decideFace', stroke: 'decideLine' });
    paintTileIn(pen, tile, pod?.tile ?? { state: 'waiting' }, GRADIENTS);
    if (key === sheet.scene.selected) paintSelection(pen, tile, 6);
    const end = band.right - 12;
    const wish = longestThatFits(measure, wordings, band.width - 190, { ink: 'decideText', face: 'strong' });
    const nameX = band.x + 39 + pen.text([{ text: 'Pod', ...STRONG }], band.x + 39, band.midY) + 4;
    const name = fittedName(measure, { text: nameIn(key), ...STRONG }, end - nameX - widthOf(measure, wish) - 16);
    const wishX = nameX + pen.text(name, nameX, band.midY) + 16;
    const lessons = requestedResources(subject).length > 0 ? [LESSON] : [];
    const lesson = longestThatFits(measure, lessons, end - wishX - widthOf(measure, wish) - 24, JOB);
    pen.text(lesson, end, band.midY, 'end');
    if (lesson.length > 0) pen.text(wish, wishX, band.midY);
    else pen.text(wish, end, band.midY, 'end');
  });
}
