// Computes the upright picture: clients, API server as a bar, and nodes side by side, or stacked if the picture is narrow.
// The places of clients, API server and etcd depend on the size alone, so pods and steps move none of them.
import type { Box } from './boxes.ts';
import { memberStrip, movedTo, stripGap } from './member-strip.ts';
import { planPods, podRow } from './pod-plan.ts';
import { planTray } from './tray.ts';
import { columnWidth, hasRoomForNames, margin, minStackHeight, nodeGap, stackNodes } from './upright-stack.ts';
import type { UprightColumn, UprightGeometry, UprightInput, UprightNode } from './upright-types.ts';

const top = 2;
const foot = 4;
const etcdGap = 10;
const etcdWidth = 64;
const clientHeight = 34;
/** The title of the API server is at the left of the ports. In a tight picture it is below them. */
const titleWidth = 56;
const tightBelow = 480;
const barHeights = { ports: 54, tight: 70, low: 30 };
/** The lines above and below the bar are longer in a high picture. */
const edges = { low: { clients: 15, nodes: 12 }, high: { clients: 26, nodes: 20 } };
const highFrom = 360;
const alwaysClientsFrom = 240;
/** With the free resources beside the name, and below it. */
const headerHeights = { beside: 25, below: 43 };
const minNode = headerHeights.beside + podRow + 2;
const maxNode = { usual: 420, packet: 220 };
const trayGap = 6;
/** Below the nodes: with the client and the load balancer, or only for the line between two nodes. */
const packetRooms = { outside: 84, inside: 30 };
const serviceHeight = 40;

/** The width that the clients share. */
export function clientsWidth(width: number): number {
  return width - 2 * margin - etcdGap - etcdWidth - (width < tightBelow ? 0 : titleWidth);
}

export function layoutUpright(input: UprightInput): UprightGeometry {
  const { width, height, columns } = input;
  const isPacket = input.packet || columns.some(({ service }) => service);
  const stackLeast = minStackHeight(columns.length) + trayGap + podRow + foot;
  const stacked = !isPacket && !hasRoomForNames(width, columns.length) && top + barHeights.low + edges.low.nodes + stackLeast <= height;
  const packet = roomOfPacket(input);
  const control = isPacket
    ? controlPlane(input, top, packet.hasBar ? 'folded' : 'none')
    : fittingControlPlane(input, stacked ? stackLeast : minNode + trayGap + podRow + foot);
  const { nodesY, ...parts } = control;
  const room = Math.min(height - foot - nodesY - packet.below, stacked ? height : isPacket ? maxNode.packet : maxNode.usual);
  const trayRoom = Math.max(podRow, Math.min(room * 0.45, room - trayGap - (stacked ? minStackHeight(columns.length) : minNode)));
  const trayAt = (y: number) => planTray(input.waiting, { x: margin, y, w: width - 2 * margin, h: trayRoom });
  const hasTray = input.waiting.length > 0 && !isPacket;
  const nodesHeight = room - (hasTray ? trayGap + trayAt(0).h : 0);
  const nodes = stacked ? stackNodes(input, nodesY, nodesHeight) : nodesSideBySide(input, nodesY, nodesHeight);
  const end = nodes.reduce((lowest, node) => Math.max(lowest, node.y + node.h), nodesY);
  return {
    width,
    height,
    stacked,
    tight: width < tightBelow,
    ...parts,
    nodes,
    tray: hasTray ? trayAt(end + trayGap) : undefined,
    outsideY: packet.hasOutside ? end + 44 : undefined,
  };
}

/** `low` has clients, but no texts at the ports. `folded` has no clients. */
type ControlForm = 'whole' | 'low' | 'folded' | 'none';

/** The strip of etcd's members matters more than the texts at the ports. If only etcd is replicated, it also matters more than the clients. */
function fittingControlPlane(input: UprightInput, nodesLeast: number) {
  const strip = memberStrip(input.members ?? 1, input.width);
  const forms = ['whole', 'low'] as const;
  const withStrip = (form: ControlForm) =>
    strip === undefined ? [] : [{ ...controlPlane(input, top + 2 + strip.h + stripGap, form), strip: movedTo(strip, top + 2) }];
  const stripForms: readonly ControlForm[] =
    input.hasInstances === false && input.height < alwaysClientsFrom ? [...forms, 'folded'] : forms;
  const ways = [...stripForms.flatMap(withStrip), ...forms.map((form) => controlPlane(input, top, form))];
  // Below a strip, the texts at the ports must leave a second row of pods.
  const least = (way: (typeof ways)[number]) => nodesLeast + (way.strip !== undefined && way.hasPortText ? podRow : 0);
  return ways.find((way) => way.nodesY + least(way) <= input.height) ?? controlPlane(input, top, 'folded');
}

function controlPlane({ width, height, clients }: UprightInput, start: number, form: ControlForm) {
  const isHigh = height >= highFrom;
  const edge = isHigh ? edges.high : edges.low;
  const y = start + (isHigh ? 6 : 0);
  const folded = form === 'folded' || form === 'none';
  const h = form === 'none' ? 0 : form !== 'whole' ? barHeights.low : width < tightBelow ? barHeights.tight : barHeights.ports;
  const etcdX = width - margin - etcdWidth;
  const bar = { x: margin, y: folded ? y : y + clientHeight + edge.clients, w: etcdX - etcdGap - margin, h };
  const each = clientsWidth(width) / Math.max(1, clients);
  const first = bar.x + bar.w - clientsWidth(width);
  const clientAt = (index: number): Box => ({ x: Math.round(first + index * each) + 1, y, w: Math.floor(each) - 2, h: clientHeight });
  const etcdHeight = Math.min(h, 38);
  return {
    folded,
    clients: Array.from({ length: folded ? 0 : clients }, (_, index) => clientAt(index)),
    others: folded ? undefined : { x: etcdX - 6, y, w: etcdWidth + 12, h: clientHeight },
    bar,
    hasControlPlane: form !== 'none',
    hasPortText: form === 'whole',
    etcd: { x: etcdX, y: bar.y + (h - etcdHeight) / 2, w: etcdWidth, h: etcdHeight },
    strip: undefined,
    nodesY: bar.y + h + (form === 'none' ? 0 : edge.nodes),
  };
}

/** In a short picture, a packet takes the room of the control plane, and then that of the places outside the cluster. */
function roomOfPacket({ packet, fromOutside = true, height }: UprightInput) {
  if (!packet) {
    return { below: 0, hasBar: true, hasOutside: false };
  }
  const nodes = top + minNode + serviceHeight + foot;
  const hasOutside = fromOutside && height >= nodes + packetRooms.outside;
  const below = hasOutside ? packetRooms.outside : packetRooms.inside;
  return { below, hasBar: height >= nodes + below + edges.low.nodes + barHeights.low, hasOutside };
}

function nodesSideBySide(input: UprightInput, y: number, h: number): readonly UprightNode[] {
  const w = columnWidth(input.width, input.columns.length);
  const header = w < 156 && input.height >= highFrom && !input.packet && h >= 120 ? headerHeights.below : headerHeights.beside;
  return input.columns.map((column, index) => {
    const x = margin + index * (w + nodeGap);
    const inner = { x: x + 4, w: w - 8 };
    const service = column.service ? { ...inner, y: y + h - serviceHeight, h: serviceHeight - 2 } : undefined;
    const end = service?.y ?? y + h - 2;
    const row = (at: number): Box => ({ ...inner, y: y + header + at * podRow, h: podRow });
    // The pods keep one row.
    const spareRows = Math.floor((end - y - header) / podRow) - 1;
    const agent = column.agent && spareRows > 0 ? row(0) : undefined;
    const others = column.agent ? [] : Array.from({ length: otherRows(column, spareRows) }, (_, at) => row(at));
    const podsY = row(others.length + (agent === undefined ? 0 : 1)).y;
    return {
      x,
      y,
      w,
      h,
      portX: Math.round(x + 20),
      portY: y,
      header: { x: x + 2, y: y + 1, w: w - 4, h: header - 1 },
      agent,
      others,
      plan: planPods(column.pods, { ...inner, y: podsY, h: Math.max(0, end - podsY) }),
      service,
    };
  });
}

/** All nodes have a row if they are few. Otherwise only those that are not Ready, in half of the room at most. */
function otherRows({ others }: UprightColumn, spareRows: number): number {
  return others === undefined ? 0 : others.all <= Math.min(spareRows, 6) ? others.all : Math.min(others.lost, Math.ceil(spareRows / 2));
}

/** The middle of a client, where its lines begin. */
export function middleOf(box: Box): number {
  return Math.round(box.x + box.w / 2);
}
