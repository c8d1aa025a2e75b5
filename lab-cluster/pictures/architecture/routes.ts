// The way between any two actors. Standing links, arrows and beads all use it, so they lie on each other.
import type { Actor } from '../flow-types.ts';
import type { Path } from '../paint/geometry.ts';
import { type Area, areaAt, at, backwards, joined, walk } from './area.ts';
import type { NodePlan } from './node-plan.ts';
import { isOnNode } from './seating.ts';
import { isGuest, type Sheet } from './sheet.ts';

/** Empty for work inside a component, and if one end is not in the diagram. */
export function routeOf(sheet: Sheet, from: Actor, to: Actor): Path {
  if (!sheet.plan.hasTraffic && [from, to].some(({ part }) => part === 'client' || part === 'balancer')) return [];
  const path = fixedRoute(sheet, from, to) ?? backwards(fixedRoute(sheet, to, from) ?? freeRoute(sheet, to, from));
  return path.length > 1 ? path : [];
}

export function isDecider(part: Actor['part']): part is 'controllers' | 'scheduler' | 'cloud' {
  return part === 'controllers' || part === 'scheduler' || part === 'cloud';
}

/** From a controller or the scheduler down to the API server. */
export function spokeOf(box: Area, api: Area): Path {
  if (box.midX < api.right - 24) return walk(box.midX, box.bottom, { y: api.y });
  if (api.right - box.x > 20) return walk((box.x + api.right) / 2, box.bottom, { y: api.y });
  return walk(box.x + 22, box.bottom, { y: (box.bottom + api.y) / 2 - 2 }, { x: api.right - 16 }, { y: api.y });
}

/** From the load balancer of the API servers to one of them. */
export function uplinkOf({ plan }: Sheet, api: Area): Path {
  return walk(api.midX, plan.hub.y, { y: api.bottom });
}

function fixedRoute(sheet: Sheet, from: Actor, to: Actor): Path | undefined {
  const { you, kubectl, hub, axisY, client, balancer, planes, width } = sheet.plan;
  const { cloud } = planes[0];
  if (isGuest(to)) return toGuest(sheet, from);
  if (isDecider(from.part) && to.part === 'api') {
    const plane = sheet.planeOf(from);
    const box = plane[from.part];
    return box ? spokeOf(box, plane.api) : [];
  }
  if ((from.part === 'api' || from.part === 'kubectl') && isOnNode(to.part)) {
    const rest = fromTrunk(sheet, to);
    return rest.length === 0 ? [] : joined(toTrunk(sheet, from), rest);
  }
  switch (`${from.part} ${to.part}`) {
    case 'you kubectl':
      return walk(you.midX, you.bottom + 2, { y: kubectl.y });
    case 'you etcd':
      return aroundApiServer(sheet, to);
    case 'kubectl api':
      return walk(kubectl.right, axisY, { x: hub.x });
    case 'api etcd':
      return toStore(sheet, from);
    case 'etcd etcd': {
      const [{ etcd: first, frame }, { etcd: second }] = [sheet.planeOf(from), sheet.planeOf(to)];
      const x = first.midX + 8 * Math.sign(second.x - first.x);
      return walk(x, first.bottom, { y: frame.bottom + 11 }, { x: second.midX }, { y: second.bottom });
    }
    case 'cloud balancer':
      return cloud ? walk(cloud.right, cloud.midY, { x: width - 9 }, { y: balancer.midY }, { x: balancer.right }) : [];
    case 'client balancer':
      return walk(client.right, client.midY, { x: balancer.x });
    case 'balancer proxy':
      return pipeTo(sheet, to);
    default:
      return isOnNode(from.part) && isOnNode(to.part) ? nearRoute(sheet, from, to) : undefined;
  }
}

/** From the API server or kubectl down to the line above the nodes. It goes around the band of a subject. */
function toTrunk({ plan }: Sheet, { part }: Actor): Path {
  const { hub, kubectl, control, band, trunkY } = plan;
  const fromHub = walk(band ? hub.right - 34 : hub.midX + 2, hub.bottom);
  const [start = at(0, 0)] = part === 'api' ? fromHub : walk(kubectl.midX, kubectl.bottom);
  if (band === undefined) return walk(start.x, start.y, { y: trunkY });
  return walk(start.x, start.y, { y: control.bottom + 6 }, { x: band.right + 5 }, { y: trunkY });
}

function toGuest(sheet: Sheet, from: Actor): Path {
  const { guest } = sheet;
  const start = from.part === 'api' ? toTrunk(sheet, from) : backwards(fromTrunk(sheet, from));
  const last = start.at(-1);
  if (guest === undefined || last === undefined) return [];
  return joined(start, walk(last.x, guest.midY, { x: last.x > guest.right ? guest.right : guest.x }));
}

function toStore(sheet: Sheet, server: Actor): Path {
  const { api, etcd, frame } = sheet.planeOf(server);
  if (!sheet.plan.isSplit) return walk(api.right, sheet.plan.axisY, { x: etcd.x });
  if (!sheet.cluster.isEtcdExternal) return walk(api.right, api.midY, { x: etcd.x });
  return walk(api.right - 24, api.bottom, { y: frame.bottom + 13 }, { x: etcd.midX }, { y: etcd.bottom });
}

/** etcdctl talks to a member directly. */
function aroundApiServer(sheet: Sheet, member: Actor): Path {
  const { you, control, isSplit } = sheet.plan;
  const { etcd, frame } = sheet.planeOf(member);
  const y = frame.bottom + (isSplit ? 17 : 4);
  return walk(you.midX + 18, you.y + 15, { x: control.x - 6 }, { y }, { x: etcd.midX - 18 }, { y: etcd.bottom });
}

function pipeTo(sheet: Sheet, { machine }: Actor): Path {
  const { balancer, pipeY, fold, band } = sheet.plan;
  const end = sheet.nodeOf(machine)?.[band ? 'frame' : 'proxy'] ?? (sheet.cellOf(machine) && fold);
  if (end === undefined) return [];
  const offset = end.midX - balancer.midX;
  const x = Math.abs(offset) < 56 ? end.midX : balancer.midX + 44 * Math.sign(offset);
  return walk(x, balancer.y, { y: pipeY }, { x: end.midX }, { y: end.bottom });
}

/** The short ways inside a node. A strip has no room for them. */
function nearRoute(sheet: Sheet, from: Actor, to: Actor): Path | undefined {
  const [node, other] = [sheet.nodeOf(sheet.machineOf(from)), sheet.nodeOf(sheet.machineOf(to))];
  if (node === undefined || node !== other) return undefined;
  if (sheet.plan.band) return [];
  const { kubelet, runtime, proxy, pods, dropX } = node;
  const { isTall } = sheet.plan;
  const pair = `${from.part} ${to.part}`;
  if (pair === 'kubelet runtime')
    return isTall ? walk(dropX, kubelet.bottom, { y: runtime.y }) : walk(kubelet.right, kubelet.midY, { x: runtime.x });
  if (pair !== 'runtime pod' && pair !== 'proxy pod') return undefined;
  const box = from.part === 'runtime' ? runtime : proxy;
  if (node.meters.length > 0) return walk(box.right, box.midY, { x: pods.x });
  const tiles = [...(sheet.tiles.get(sheet.machineOf(to) ?? '')?.values() ?? [])];
  const tile = tileOf(sheet, node, to);
  const column = [tile, ...tiles.filter(({ x }) => x === tile.x)];
  if (box === runtime) return walk(tile.midX, box.bottom, { y: Math.min(...column.map(({ y }) => y)) - 1 });
  const lowest = Math.max(...column.map(({ bottom }) => bottom));
  if (!isTall) return to.pod && tile.x > pods.x + 6 ? undefined : walk(box.right, box.midY, { x: pods.x + 2 });
  if (to.pod && lowest > tile.bottom)
    return joined(backwards(fromGutter(sheet, node, from)), fromGutter(sheet, node, to));
  return walk(tile.midX, box.y, { y: lowest + 1 });
}

/** Over the lane below the nodes. */
function freeRoute(sheet: Sheet, from: Actor, to: Actor): Path {
  const [first, second] = [fromBelow(sheet, from), fromBelow(sheet, to)];
  return first.length === 0 || second.length === 0 ? [] : joined(backwards(first), second);
}

function fromBelow(sheet: Sheet, actor: Actor): Path {
  const { row, fold, isTall } = sheet.plan;
  const y = row.bottom + 5;
  if (actor.part === 'client' || actor.part === 'balancer') {
    const box = sheet.plan[actor.part];
    return walk(box.midX - 20, y, { y: box.y });
  }
  if (!isOnNode(actor.part)) return [];
  const machine = sheet.machineOf(actor);
  const node = sheet.nodeOf(machine);
  if (node === undefined) return fold && sheet.cellOf(machine) ? walk(fold.x + 20, y, { y: fold.bottom }) : [];
  if (sheet.plan.band) return walk(node.frame.x + 26, y, { y: node.frame.bottom });
  if (actor.part === 'proxy') return walk(node.proxy.x + 26, y, { y: node.proxy.bottom });
  const tile = tileOf(sheet, node, actor);
  if (actor.part === 'pod' && !isTall && node.pods.bottom - tile.bottom < 18)
    return walk(tile.midX, y, { y: tile.bottom + 1 });
  return joined(walk(node.gutterX, y), fromGutter(sheet, node, actor));
}

function fromTrunk(sheet: Sheet, actor: Actor): Path {
  const { trunkY, fold } = sheet.plan;
  const machine = sheet.machineOf(actor);
  const node = sheet.nodeOf(machine);
  if (node === undefined) return fold && sheet.cellOf(machine) ? walk(fold.x + 25, trunkY, { y: fold.y }) : [];
  if (sheet.plan.band) return walk(node.dropX, trunkY, { y: node.frame.y });
  if (actor.part === 'kubelet') return walk(node.dropX, trunkY, { y: node.kubelet.y });
  return joined(
    walk(node.dropX, trunkY, { y: node.frame.y + 11 }, { x: node.gutterX }),
    fromGutter(sheet, node, actor),
  );
}

function fromGutter(sheet: Sheet, node: NodePlan, actor: Actor): Path {
  const { gutterX, kubelet, runtime, pods, meters } = node;
  const { isTall } = sheet.plan;
  const between = kubelet.bottom + 4;
  if (actor.part === 'runtime' && !isTall) return walk(gutterX, between, { x: runtime.midX }, { y: runtime.bottom });
  if (actor.part === 'kubelet' || actor.part === 'runtime' || actor.part === 'proxy')
    return walk(gutterX, node[actor.part].midY, { x: kubelet.x });
  const tile = tileOf(sheet, node, actor);
  const last: readonly Partial<Area>[] =
    tile.x < pods.x + 6
      ? [{ y: tile.midY }, { x: tile.x - 1 }]
      : [{ y: tile.y - 4 }, { x: tile.midX }, { y: tile.y + 1 }];
  if (isTall && meters.length === 0) return walk(gutterX, last[0]?.y ?? 0, ...last);
  return meters.length > 0 ? walk(gutterX, between, { x: pods.x }) : walk(gutterX, between, { x: pods.x - 2 }, ...last);
}

/** A pod that is not drawn is reached at the first tile of its node. */
function tileOf(sheet: Sheet, { pods }: NodePlan, actor: Actor): Area {
  const tiles = sheet.tiles.get(sheet.machineOf(actor) ?? '');
  return tiles?.get(actor.pod ?? '') ?? tiles?.values().next().value ?? areaAt(pods.x + 3, pods.midY - 11, 22, 22);
}
