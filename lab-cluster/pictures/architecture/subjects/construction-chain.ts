// Paints the way of a Deployment through a cluster under construction: to running pods, and then on to a customer.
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
import { type Station, type Stretch, stretchOf } from './construction-stops.ts';
import type { BuildPart, Chain, Construction } from './construction-types.ts';

const LINK_SIGNS: Partial<
  Record<BuildPart, { readonly icon: Icon; readonly ink: Ink; readonly names: readonly string[] }>
> = {
  controllers: { icon: 'controllers', ink: 'decide', names: ['controller manager', 'controllers'] },
  scheduler: { icon: 'scheduler', ink: 'decide', names: ['scheduler'] },
  kubelet: { icon: 'kubelet', ink: 'run', names: ['kubelet'] },
  network: { icon: 'network', ink: 'traffic', names: ['network plugin', 'network'] },
  proxy: { icon: 'proxy', ink: 'traffic', names: ['kube-proxy'] },
  dns: { icon: 'dns', ink: 'traffic', names: ['CoreDNS'] },
  balancer: { icon: 'balancer', ink: 'traffic', names: ['load balancer'] },
};
/** The shares of the stations in the width that the links leave. Those of a stretch add up to 1. */
const SHARES: Readonly<Record<Station, number>> = {
  deployment: 0.2,
  replicaSet: 0.23,
  pods: 0.25,
  placed: 0.17,
  running: 0.15,
  service: 0.19,
  address: 0.22,
  name: 0.16,
  outside: 0.18,
};
const TITLES: Readonly<Record<Station, readonly string[]>> = {
  deployment: ['Deployment'],
  replicaSet: ['ReplicaSet'],
  pods: ['pods'],
  placed: ['on a node', 'placed'],
  running: ['running'],
  service: ['Service'],
  address: ['by address'],
  name: ['by name'],
  outside: ['from outside', 'outside'],
};
const STOPPED: Style = { fill: 'warnFace', stroke: 'warn', width: 2 };
const TITLE_HEIGHT = 12;
/** So wide a link has room for its name. */
const WIDE_LINK = 70;
const POD_PITCH = 17;

export function addChain(sheet: Sheet, construction: Construction, band: Area): void {
  const { chain } = construction;
  const stretch = stretchOf(construction);
  const gap = Math.min(130, Math.max(22, (band.width - 540) / 4));
  const top = band.height >= 56 && gap < WIDE_LINK ? TITLE_HEIGHT : STACK_RISE;
  const hue = sheet.cluster.looks.get(chain?.deployment ?? '')?.colour ?? 0;
  let { x } = band;
  for (const [index, station] of stretch.stations.entries()) {
    const box = areaAt(x, band.y + top, SHARES[station] * (band.width - 4 * gap), band.height - top);
    x = box.right + gap;
    // A station on the way to a customer works, even if the next one is out of reach.
    const isWaiting = index === stretch.stop && !stretch.stations.includes('service');
    const style: Style = isWaiting ? STOPPED : { fill: `face${hue}`, stroke: `line${hue}` };
    const shown = chain && objectAt(station, chain);
    const label = shown ? `${shown.kind} ${objectName(shown.object)}` : '';
    sheet.add('bodies', { key: `station ${index}`, role: 'card', box, object: shown?.object, label }, (pen) => {
      pen.solids.push(box);
      const count = stretch.counts[index] ?? 0;
      if (shown)
        paintObject(pen, box, {
          kind: shown.kind,
          name: objectName(shown.object),
          detail: [{ text: shown.detail }],
          style,
        });
      else if (count === 0 || chain === undefined) paintStation(pen, box, TITLES[station], [], ABSENT);
      else if (station === 'pods') paintPods(pen, box, podsOf(sheet, chain), chain.pods, style);
      else paintStation(pen, box, TITLES[station], valuesOf(station, chain, count), style);
    });
    if (index < stretch.links.length)
      addLink(sheet, construction, stretch, index, areaAt(box.right, band.y, gap, band.height), box.midY);
  }
}

/** Undefined unless the station is an object that exists. */
function objectAt(station: Station, { deployment, wanted, replicaSet, pods, service }: Chain) {
  if (station === 'deployment')
    return { kind: 'Deployment', object: deployment, detail: `wants ${counted(wanted, 'pod')}` };
  if (station === 'replicaSet' && replicaSet)
    return { kind: 'ReplicaSet', object: replicaSet, detail: `has ${counted(pods, 'pod')}` };
  if (station !== 'service' || service === undefined) return undefined;
  return { kind: 'Service', object: service.object, detail: `lists ${counted(service.readyEndpoints, 'pod')}` };
}

/** The wordings of what has reached a station, the longest first. */
function valuesOf(station: Station, { service }: Chain, count: number): readonly string[] {
  if (station === 'address') return [service?.clusterIp ?? '', 'routed'];
  if (station === 'name') return [objectName(service?.object ?? ''), 'known'];
  if (station === 'outside') return [service?.externalIp ?? '', 'given'];
  return [counted(count, 'pod'), `${count}`];
}

function podsOf({ cluster }: Sheet, chain: Chain): readonly ShownPod[] {
  const placed = [...cluster.planes, ...cluster.workers].flatMap(({ pods }) => pods);
  return [...cluster.waiting, ...placed].filter(({ workload }) => workload === chain.deployment);
}

/** A station that nothing has reached has no values. */
function paintStation(pen: Pen, box: Area, titles: readonly string[], values: readonly string[], style: Style): void {
  const fitting = (words: readonly string[], look: TextLook) =>
    longestThatFits(pen.measure, words, box.width - 4, look);
  pen.rect(box, 7, style);
  if (box.height < 34) {
    const withCount = titles.flatMap((title) =>
      values.filter((value) => /^\d+$/.test(value)).map((count) => `${count} ${title}`),
    );
    pen.text(fitting([...withCount, ...titles], JOB), box.midX, box.midY, 'middle');
    return;
  }
  pen.text(fitting(titles, JOB), box.midX, box.midY - 7.5, 'middle');
  pen.text(
    values.length === 0 ? fitting(['not yet'], JOB) : fitting(values, STRONG),
    box.midX,
    box.midY + 7.5,
    'middle',
  );
}

/** The pods by name, if all have room. While a lesson asks for a prediction, `pods` lacks the waiting ones. */
function paintPods(pen: Pen, box: Area, pods: readonly ShownPod[], count: number, style: Style): void {
  pen.rect(box, 7, style);
  if (pods.length < count || pods.length * POD_PITCH > box.height) {
    pen.text(longestThatFits(pen.measure, [counted(count, 'pod')], box.width, STRONG), box.midX, box.midY, 'middle');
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

/**
 * A link that pods have passed shows the part that did the work. Any other shows the first of its parts that does not
 * run.
 */
function addLink(
  sheet: Sheet,
  { parts }: Construction,
  { links, counts, stop }: Stretch,
  index: number,
  room: Area,
  y: number,
): void {
  const makers = links[index] ?? ['kubelet'];
  const isPassed = (counts[index + 1] ?? 0) > 0 && index !== stop;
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
    pen.text(
      longestThatFits(pen.measure, names, place.width - 4, isStop ? WARNING : JOB),
      place.midX,
      place.midY,
      'middle',
    );
  });
}
