// Paints a cluster under construction: each missing part is an empty socket, and only the first one is amber.
import { counted } from '../../../base/text/phrases.ts';
import { paintHexagon } from '../../legend/shapes.ts';
import { longestThatFits } from '../../paint/marks.ts';
import type { Style } from '../../paint/pen.ts';
import { sentenceText } from '../../sequence/texts.ts';
import type { ShownMachine } from '../architecture-types.ts';
import { type Area, areaAt, at } from '../area.ts';
import { addBox, JOB, nameThatFits, STRONG } from '../component-box.ts';
import { statusOf } from '../machine-frame.ts';
import { paintSmallTile, shownPods } from '../node-pods.ts';
import type { Sheet } from '../sheet.ts';
import { socketLook } from '../socket-look.ts';
import { addChain } from './construction-chain.ts';
import { constructionStory } from './construction-story.ts';
import type { Construction, PartState } from './construction-types.ts';
import type { SubjectPainter } from './subject-painter.ts';

/** Of the parts below the nodes. */
const FOOT_HEIGHT = 20;
const FOOT_PITCH = 370;
const FOOT_GAP = 10;
const MIN_BAR_HEIGHT = 18;
const TILE = 16;
const TILE_PITCH = TILE + 2;

/** These run as pods, and have no box in the usual diagram. */
const ADD_ONS = {
  network: { names: ['Network plugin', 'Network'], jobs: ['gives pods addresses'] },
  dns: { names: ['CoreDNS'], jobs: ['turns names into addresses'] },
  balancer: { names: ['Load balancer'], jobs: ['gives Services a public address'] },
};

export const constructionPainter: SubjectPainter<Construction> = {
  room: () => ({
    band: { least: 26, most: 78 },
    body: { least: 2 * MIN_BAR_HEIGHT + 2, most: 124 },
    foot: FOOT_HEIGHT + 3,
    hasStrip: false,
  }),
  openNodes: ({ machine }) => [machine],
  paintBand(sheet, construction, band) {
    const { row } = sheet.plan;
    addChain(sheet, construction, band);
    const below = construction.needed.filter((part) => part === 'dns' || part === 'balancer');
    const pitch = Math.min(FOOT_PITCH, (row.width + FOOT_GAP) / below.length);
    for (const [index, part] of below.entries()) {
      const x = row.midX + (index - below.length / 2) * pitch + FOOT_GAP / 2;
      addAddOn(
        sheet,
        construction,
        part,
        construction.parts[part],
        areaAt(x, row.bottom + 4, pitch - FOOT_GAP, FOOT_HEIGHT),
      );
    }
  },
  paintBody(sheet, construction, machine, body) {
    addParts(sheet, construction, machine, body);
    addTiles(sheet, machine, body);
  },
  text(construction) {
    const { sentence, progress } = constructionStory(construction);
    const { chain } = construction;
    const pods =
      chain &&
      `It has ${counted(chain.pods, 'pod')} of ${chain.wanted}: ${chain.placed} on a node, and ${chain.ready} ready.`;
    const deployment =
      chain &&
      `Deployment ${chain.deployment.split('/').at(-1)} has ${chain.replicaSet ? 'a' : 'no'} ReplicaSet. ${pods}`;
    return [`${progress}.`, sentenceText(sentence), ...(deployment ? [deployment] : [])];
  },
};

/** The four parts are stacked, or stand two by two in a low node. */
function addParts(sheet: Sheet, construction: Construction, machine: ShownMachine, body: Area): void {
  const { parts, networked } = construction;
  const columns = body.height >= 4 * (MIN_BAR_HEIGHT + 1) ? 1 : 2;
  const [width, height] = [(body.width + 3) / columns, (body.height * columns) / 4];
  const gap = height > 24 ? 4 : 2;
  const place = (index: number): Area =>
    areaAt(body.x + (index % columns) * width, body.y + Math.floor(index / columns) * height, width - 3, height - gap);
  const { name, kubelet, runtime, proxy, isNode } = machine;
  const withoutNetwork: PartState = isNode && parts.network !== 'absent' ? 'starting' : 'absent';
  addBox(sheet, { kind: 'kubelet', process: kubelet, box: place(0), machine: name });
  addBox(sheet, { kind: 'runtime', process: runtime, box: place(1), machine: name, jobs: runtime.key.split('/', 1) });
  addAddOn(sheet, construction, 'network', networked.includes(name) ? 'running' : withoutNetwork, place(2), name);
  addBox(sheet, { kind: 'proxy', process: proxy, box: place(3), machine: name });
}

/**
 * The parts fill the node, so its pods stand in the heading, between its name and its state. They are left out if not
 * all have room.
 */
function addTiles(sheet: Sheet, machine: ShownMachine, body: Area): void {
  const pods = shownPods(sheet, machine.pods);
  const { measure } = sheet.scene;
  const left = body.x + measure(machine.name, 12, 'strong') + 11;
  const right = body.right - measure(statusOf(sheet, machine).status[0] ?? '', 11, 'strong') - 12;
  if (pods.length * TILE_PITCH > right - left) return;
  const top = ((sheet.nodeOf(machine.name)?.frame.y ?? 0) + body.y - TILE) / 2;
  for (const [index, { key, label, tile }] of pods.entries()) {
    const box = areaAt(left + index * TILE_PITCH, top, TILE, TILE);
    sheet.add('marks', { key: `tile ${key}`, role: 'decoration', hover: label }, (pen) => {
      pen.solids.push(box);
      paintSmallTile(pen, box, tile);
    });
  }
}

function addAddOn(
  sheet: Sheet,
  construction: Construction,
  part: keyof typeof ADD_ONS,
  state: PartState,
  box: Area,
  machine?: string,
): void {
  const { names, jobs } = ADD_ONS[part];
  const socket = state === 'running' ? undefined : socketLook(construction, part, machine, state);
  const label = `${names[0]}${machine ? ` on ${machine}` : ''}: ${jobs[0]}; ${state === 'absent' ? 'not running' : state}`;
  sheet.add('bodies', { key: `${part} ${machine ?? ''}`.trim(), role: 'card', box, label }, (pen) => {
    const body: Style = socket?.body ?? { fill: 'trafficFace', stroke: 'trafficRim' };
    const isSmall = box.width < 84;
    const x = box.x + (isSmall ? 19 : 27);
    pen.solids.push(box);
    pen.rect(box, 7, body);
    const size = isSmall ? 15 : Math.min(21, box.height - 5);
    paintHexagon(pen, part, at(box.x + (isSmall ? 10 : 14), box.midY), socket?.ink ?? 'traffic', {
      size,
      strength: socket ? 'absent' : 'normal',
    });
    const used = pen.text(nameThatFits(pen, names, box.right - x - 1, socket?.name ?? STRONG), x, box.midY);
    const words = longestThatFits(
      pen.measure,
      socket?.words ?? jobs,
      box.right - x - used - 12,
      socket?.wordsLook ?? JOB,
    );
    pen.text(words, box.right - 6, box.midY, 'end');
  });
}
