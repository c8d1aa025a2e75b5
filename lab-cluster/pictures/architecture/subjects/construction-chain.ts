// Paints the way of a Deployment through a cluster under construction: Deployment, ReplicaSet, pods, on a node, running.
import { counted } from '../../../base/text/phrases.ts';
import { paintObject } from '../../legend/paint-object.ts';
import { ABSENT, paintHexagon, STACK_RISE } from '../../legend/shapes.ts';
import type { Icon } from '../../paint/icons.ts';
import type { Ink } from '../../paint/inks.ts';
import { longestThatFits, paintArrow } from '../../paint/marks.ts';
import type { Pen, Style } from '../../paint/pen.ts';
import type { ShownPod } from '../architecture-types.ts';
import { type Area, areaAt, at, walk } from '../area.ts';
import { JOB, STRONG, type TextLook, WARNING } from '../component-box.ts';
import { listedName, objectName, paintSmallTile } from '../node-pods.ts';
import type { Sheet } from '../sheet.ts';
import type { BuildPart, Chain, Construction } from './construction-types.ts';

/** What makes each station from the one before it. The first one that does not run stands on the link. */
const LINKS: readonly (readonly [BuildPart, ...BuildPart[]])[] = [
  ['controllers'],
  ['controllers'],
  ['scheduler', 'kubelet', 'network'],
  ['kubelet', 'network'],
];
const LINK_SIGNS: Partial<Record<BuildPart, { readonly icon: Icon; readonly ink: Ink; readonly names: readonly string[] }>> = {
  controllers: { icon: 'controllers', ink: 'decide', names: ['controller manager', 'controllers'] },
  scheduler: { icon: 'scheduler', ink: 'decide', names: ['scheduler'] },
  kubelet: { icon: 'kubelet', ink: 'run', names: ['kubelet'] },
  network: { icon: 'network', ink: 'traffic', names: ['network plugin', 'network'] },
};
/** The shares of the five stations in the width that the links leave. */
const SHARES = [0.2, 0.23, 0.25, 0.17, 0.15];
const TITLE_HEIGHT = 12;
/** So wide a link has room for its name. */
const WIDE_LINK = 70;
const POD_PITCH = 17;

export function addChain(sheet: Sheet, construction: Construction, band: Area): void {
  const { chain } = construction;
  const gap = Math.min(130, Math.max(22, (band.width - 540) / 4));
  const top = band.height >= 56 && gap < WIDE_LINK ? TITLE_HEIGHT : STACK_RISE;
  let { x } = band;
  const boxes = SHARES.map((share) => {
    const box = areaAt(x, band.y + top, share * (band.width - 4 * gap), band.height - top);
    x = box.right + gap;
    return box;
  });
  const counts = chain ? [1, Number(chain.replicaSet !== undefined), chain.pods, chain.placed, chain.ready] : [];
  const reached = counts.findLastIndex((count) => count > 0);
  const isStopped = chain !== undefined && LINKS[reached]?.includes(construction.missing) === true;
  const stop = isStopped && construction.parts[construction.missing] === 'absent' ? reached : -1;
  for (const [index, box] of boxes.entries()) {
    const object = [chain?.deployment, chain?.replicaSet][index];
    const title = object && `${index === 0 ? 'Deployment' : 'ReplicaSet'} ${objectName(object)}`;
    sheet.add('bodies', { key: `station ${index}`, role: 'card', box, object, label: title ?? '' }, (pen) => {
      pen.solids.push(box);
      paintStation(sheet, pen, chain, index, box, index === stop);
    });
    if (index < LINKS.length) addLink(sheet, construction, index, areaAt(box.right, band.y, gap, band.height), box.midY, { reached, stop });
  }
}

function paintStation(sheet: Sheet, pen: Pen, chain: Chain | undefined, index: number, box: Area, isStop: boolean): void {
  const hue = sheet.cluster.looks.get(chain?.deployment ?? '')?.colour ?? 0;
  const style: Style = isStop ? { fill: 'warnFace', stroke: 'warn', width: 2 } : { fill: `face${hue}`, stroke: `line${hue}` };
  const object = (kind: string, name: string | undefined, detail: string): void =>
    name === undefined
      ? paintCount(pen, box, [kind], 0, style)
      : paintObject(pen, box, { kind, name: objectName(name), detail: [{ text: detail }], style });
  if (index === 0) object('Deployment', chain?.deployment, `wants ${counted(chain?.wanted ?? 0, 'pod')}`);
  else if (index === 1) object('ReplicaSet', chain?.replicaSet, `has ${counted(chain?.pods ?? 0, 'pod')}`);
  else if (index === 2) paintPods(pen, box, podsOf(sheet, chain), style);
  else if (index === 3) paintCount(pen, box, ['on a node', 'placed'], chain?.placed ?? 0, style);
  else paintCount(pen, box, ['running'], chain?.ready ?? 0, style);
}

function podsOf({ cluster }: Sheet, chain: Chain | undefined): readonly ShownPod[] {
  const placed = [...cluster.planes, ...cluster.workers].flatMap(({ pods }) => pods);
  return [...cluster.waiting, ...placed].filter(({ workload }) => workload === chain?.deployment);
}

/** A station that no pod has reached is dashed. */
function paintCount(pen: Pen, box: Area, titles: readonly string[], count: number, style: Style): void {
  const fitting = (words: readonly string[], look: TextLook) => longestThatFits(pen.measure, words, box.width - 4, look);
  pen.rect(box, 7, count === 0 ? ABSENT : style);
  if (box.height < 34) {
    const words = count === 0 ? titles : [...titles.map((title) => `${count} ${title}`), ...titles];
    pen.text(fitting(words, JOB), box.midX, box.midY, 'middle');
    return;
  }
  pen.text(fitting(titles, JOB), box.midX, box.midY - 7.5, 'middle');
  pen.text(
    count === 0 ? fitting(['not yet'], JOB) : fitting([counted(count, 'pod'), `${count}`], STRONG),
    box.midX,
    box.midY + 7.5,
    'middle',
  );
}

/** The pods by name, if all have room. */
function paintPods(pen: Pen, box: Area, pods: readonly ShownPod[], style: Style): void {
  if (pods.length === 0) return paintCount(pen, box, ['pods'], 0, style);
  pen.rect(box, 7, style);
  if (pods.length * POD_PITCH > box.height) {
    pen.text(longestThatFits(pen.measure, [counted(pods.length, 'pod')], box.width, STRONG), box.midX, box.midY, 'middle');
    return;
  }
  for (const [index, pod] of pods.entries()) {
    const { key, tile, label } = pod;
    const y = box.midY + (index - (pods.length - 1) / 2) * POD_PITCH;
    pen.group({ hover: label, data: ['object', key] }, () => {
      paintSmallTile(pen, areaAt(box.x + 6, y - 8, 16, 16), tile);
      pen.text(listedName(pen, pod, box.width - 31), box.x + 27, y);
    });
  }
}

/** A link that pods have passed shows the part that did the work. Any other shows the first of its parts that does not run. */
function addLink(sheet: Sheet, { parts }: Construction, index: number, room: Area, y: number, { reached, stop }: Progress): void {
  const makers = LINKS[index] ?? ['kubelet'];
  const isPassed = index < reached;
  const part = (isPassed ? undefined : makers.find((each) => parts[each] !== 'running')) ?? makers[0];
  const sign = LINK_SIGNS[part];
  if (sign === undefined) return;
  const isMissing = parts[part] === 'absent';
  const isStop = index === stop;
  const size = Math.min(23, room.width - 6);
  const names = isMissing ? sign.names.map((name) => `no ${name}`) : sign.names;
  sheet.add('marks', { key: `link of station ${index}`, role: 'decoration', hover: names[0] ?? '' }, (pen) => {
    const [left, barX] = [room.x, room.midX - size / 2 - 6];
    if (isPassed) paintArrow(pen, walk(left, y, { x: room.right }), { ink: 'store', head: room.width > 40 ? 5.5 : 0 });
    if (isStop && barX > left) pen.path(`M${left} ${y}H${barX}m0-8v16`, { stroke: 'warn', width: 2.5 });
    const emptyInk = isStop ? 'warnText' : 'edge';
    const strength = parts[part] === 'running' ? 'normal' : 'absent';
    paintHexagon(pen, sign.icon, at(room.midX, y), strength === 'normal' ? sign.ink : emptyInk, { size, strength });
    // Above the stations, the name of the stop can be wider than a narrow link.
    const isAbove = room.width < WIDE_LINK;
    if (room.height < 56 || (isAbove && !isStop)) return;
    const place = isAbove ? areaAt(room.midX - 60, room.y - 3, 120, 12) : areaAt(room.x, y - 27, room.width, 12);
    pen.solids.push(place);
    pen.text(longestThatFits(pen.measure, names, place.width - 4, isStop ? WARNING : JOB), place.midX, place.midY, 'middle');
  });
}

/** The last station that something has reached, and the link at which the missing part stops it. -1 stands for none. */
interface Progress {
  readonly reached: number;
  readonly stop: number;
}
