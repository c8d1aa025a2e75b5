// Computes the upright picture: clients, API server as a bar, and nodes side by side, or stacked if the picture is narrow.
import type { Box } from './boxes.ts';
import { maxNamedPods } from './level.ts';
import { memberStrip, movedTo, stripGap } from './member-strip.ts';
import { planPods, twoLines, wishedHeight } from './upright-pods.ts';
import { columnWidth, isStacked, margin, nodeGap, stackNodes } from './upright-stack.ts';
import type { MemberStrip, UprightGeometry, UprightInput, UprightNode } from './upright-types.ts';

const etcdGap = 14;
const etcdWidths = { tight: 62, wide: 80 };
/** The width that clients cannot use: both margins, and etcd with its gap. */
export const widthBesideClients = 2 * margin + etcdWidths.wide + etcdGap;
const clientHeight = 36;
/** With the free resources below the name, and without them. */
const headerHeights = { whole: 46, name: 29 };
const nodeFoot = 6;
const trayRoom = 32;
/** Below the nodes: with the client and the load balancer, or only for the line between two nodes. */
const packetRooms = { outside: 84, inside: 30 };
const serviceHeight = 40;
const agentHeight = 24;
const foldedBar = 30;
/** Top of the first stacked node. */
const stackTop = 6 + foldedBar + 10;
/** In a narrower picture, four clients have no room for their names. */
const narrowest = 380;
const edges = { clients: 18, nodes: 16 };
const rowHeights = { low: 24, high: 28 };
const barHeights = { text: 60, name: 34 };
/** How much the bar and the lines may grow in a larger panel. */
const most = { clientEdge: 26, nodeEdge: 22, bar: 10 };

export function layoutUpright(input: UprightInput): UprightGeometry {
  const showsPacket = input.packet || input.columns.some(({ service }) => service);
  const strip = showsPacket ? undefined : memberStrip(input.members ?? 1, input.width, input.height - (input.waiting ? trayRoom : 0));
  if (isStacked(input, stackTop + roomOf(strip))) {
    return layoutStacked(input, strip);
  }
  // Whole names of pods matter more than the strip.
  return isStacked(input, stackTop) ? layoutStacked(input, undefined) : layoutColumns(input, strip);
}

function roomOf(strip: MemberStrip | undefined): number {
  return strip === undefined ? 0 : strip.h + stripGap;
}

function layoutStacked(input: UprightInput, strip: MemberStrip | undefined): UprightGeometry {
  const { width, height } = input;
  const y = 6 + roomOf(strip);
  const etcd = { x: width - margin - etcdWidths.tight, y, w: etcdWidths.tight, h: foldedBar };
  const nodes = stackNodes(input, stackTop + roomOf(strip));
  const end = nodes.reduce((lowest, node) => Math.max(lowest, node.y + node.h), 0);
  return {
    width,
    height,
    folded: true,
    stacked: true,
    tight: true,
    clients: [],
    others: undefined,
    bar: { x: margin, y, w: etcd.x - etcdGap - margin, h: foldedBar },
    hasControlPlane: true,
    hasPortText: false,
    etcd,
    strip: strip && movedTo(strip, 6),
    nodes,
    hasFacts: true,
    tray: input.waiting ? { x: margin, y: end + 6, w: width - 2 * margin, h: 24 } : undefined,
    outsideY: undefined,
  };
}

function layoutColumns(input: UprightInput, strip: MemberStrip | undefined): UprightGeometry {
  const { width, height } = input;
  const tight = width < 480;
  const etcdWidth = tight ? etcdWidths.tight : etcdWidths.wide;
  const bar = { x: margin, w: width - 2 * margin - etcdWidth - etcdGap };
  const rows = layoutRows({ ...input, height: height - roomOf(strip) }, tight, 6 + roomOf(strip));
  const clientWidth = bar.w / Math.max(1, input.clients);
  const clients = rows.folded
    ? []
    : Array.from({ length: input.clients }, (_, index) => ({
        x: Math.round(bar.x + index * clientWidth) + 2,
        y: rows.clientsY,
        w: Math.floor(clientWidth) - 4,
        h: clientHeight,
      }));
  const etcdHeight = rows.folded ? rows.barHeight : clientHeight;
  const nodes = layoutNodes(input, rows);
  const end = rows.nodesY + rows.nodeHeight;
  return {
    width,
    height,
    folded: rows.folded,
    stacked: false,
    tight,
    clients,
    others: rows.folded
      ? undefined
      : { x: width - margin - etcdWidth - 4, y: rows.clientsY, w: Math.min(etcdWidth + 8, etcdWidth + 4 + margin), h: clientHeight },
    bar: { ...bar, y: rows.barY, h: rows.barHeight },
    hasControlPlane: rows.barHeight > 0,
    hasPortText: !rows.folded && rows.barHeight >= barHeights.text,
    etcd: { x: width - margin - etcdWidth, y: rows.barY + (rows.barHeight - etcdHeight) / 2, w: etcdWidth, h: etcdHeight },
    strip: strip && movedTo(strip, rows.clientsY - roomOf(strip)),
    nodes,
    hasFacts: rows.header === headerHeights.whole,
    tray: input.waiting && !input.packet ? { x: margin, y: end + 6, w: width - 2 * margin, h: 24 } : undefined,
    outsideY: rows.hasOutside ? end + 44 : undefined,
  };
}

interface Rows {
  readonly folded: boolean;
  readonly clientsY: number;
  readonly barY: number;
  readonly barHeight: number;
  readonly nodesY: number;
  readonly nodeHeight: number;
  readonly rowHeight: number;
  readonly header: number;
  readonly hasOutside: boolean;
}

/** In a short picture, a packet takes the room of the control plane, and then that of the places outside the cluster. */
function roomOfPacket({ packet, fromOutside = true, height }: UprightInput) {
  if (!packet) {
    return { below: 0, hasBar: true, hasOutside: false };
  }
  const nodes = 6 + headerHeights.name + serviceHeight + rowHeights.low + nodeFoot + 8;
  const hasOutside = fromOutside && height >= nodes + packetRooms.outside;
  const below = hasOutside ? packetRooms.outside : packetRooms.inside;
  return { below, hasBar: height >= nodes + below + edges.nodes + foldedBar, hasOutside };
}

/** If there is too little height, the control plane loses its clients before a pod loses its name. */
function layoutRows(input: UprightInput, tight: boolean, top: number): Rows {
  const { height, packet } = input;
  const { below, hasBar, hasOutside } = roomOfPacket(input);
  const minEdge = hasBar ? edges.nodes : 0;
  const barFolded = hasBar ? foldedBar : 0;
  const barLeast = tight && !input.followed ? barHeights.name : barHeights.text;
  const heightWith = (content: number, isFolded: boolean) =>
    6 +
    minEdge +
    (packet ? headerHeights.name : headerHeights.whole) +
    content +
    nodeFoot +
    below +
    8 +
    (isFolded ? barFolded : clientHeight + edges.clients + barLeast);
  const least = contentHeight(input, rowHeights.low);
  const folded = packet || input.width < narrowest || height < heightWith(least, false);
  const roomy = { rowHeight: rowHeights.high, content: contentHeight(input, rowHeights.high) };
  const wishes = [{ ...roomy, content: inSteps(roomy.content, input) }, roomy];
  const { rowHeight, content } = (packet ? [] : wishes).find((wish) => heightWith(wish.content, folded) <= height) ?? {
    rowHeight: rowHeights.low,
    content: least,
  };
  // The free resources explain the scheduler's choice, but not the way of a packet.
  const header = !packet && heightWith(content, folded) <= height ? headerHeights.whole : headerHeights.name;
  const spare = Math.max(0, height - heightWith(content, folded));
  const clientEdge = Math.round(edges.clients + Math.min(most.clientEdge, spare * 0.16));
  const nodeEdge = hasBar ? Math.round(edges.nodes + Math.min(most.nodeEdge, spare * 0.14)) : 0;
  const barHeight = folded ? barFolded : Math.round(barLeast + (barLeast === barHeights.text ? Math.min(most.bar, spare * 0.1) : 0));
  const above = folded ? 0 : clientHeight + clientEdge;
  const room = height - 6 - above - barHeight - nodeEdge - below - 8;
  const wished = header + content + nodeFoot + Math.min(spare * 0.4, 56 + Math.max(0, spare - 240) * 0.4);
  const area = Math.min(Math.round(wished), room);
  const clientsY = Math.round(top + Math.max(0, (room - area) / 2));
  const barY = clientsY + above;
  return {
    folded,
    clientsY,
    barY,
    barHeight,
    nodesY: barY + barHeight + nodeEdge,
    nodeHeight: area - (input.waiting && !packet ? trayRoom : 0),
    rowHeight,
    header,
    hasOutside,
  };
}

/** The height of the fullest node, now and after the expected pods are spread over the nodes. */
function contentHeight(input: UprightInput, rowHeight: number): number {
  const { columns, followed, packet } = input;
  const width = columnWidth(input.width, input.columns.length) - 8;
  const tray = input.waiting && !packet ? trayRoom : 0;
  const now = columns.reduce((tallest, column) => {
    const own = wishedHeight(column.pods, width, rowHeight) + (column.agent ? agentHeight : 0) + (column.service ? serviceHeight : 0);
    return Math.max(tallest, own);
  }, 0);
  const pods = columns.reduce((sum, column) => sum + column.pods.length, input.coming);
  const rows = Math.min(maxNamedPods, Math.ceil(pods / Math.max(1, columns.length)));
  const later = followed && !packet ? Math.max(1, rows) * rowHeight + twoLines - rowHeight + agentHeight : 0;
  return Math.max(rowHeight, now + tray, later);
}

/** Rounds up, so that one pod more or less seldom moves the parts above. */
function inSteps(content: number, { followed }: UprightInput): number {
  const step = followed ? twoLines : 2 * rowHeights.high;
  return Math.ceil(content / step) * step;
}

function layoutNodes(input: UprightInput, rows: Rows): readonly UprightNode[] {
  const w = columnWidth(input.width, input.columns.length);
  return input.columns.map((column, index) => {
    const x = margin + index * (w + nodeGap);
    const y = rows.nodesY;
    const h = rows.nodeHeight;
    const inner = { x: x + 4, w: w - 8 };
    const service = column.service ? { ...inner, y: y + h - serviceHeight - 2, h: serviceHeight - 2 } : undefined;
    const top = y + rows.header;
    const agent = column.agent ? { ...inner, y: top, h: agentHeight } : undefined;
    const podsY = top + (agent === undefined ? 0 : agentHeight);
    const podsEnd = y + h - (service === undefined ? 4 : serviceHeight + 2);
    return {
      x,
      y,
      w,
      h,
      portX: Math.round(x + 16),
      portY: y,
      header: { x: x + 2, y: y + 2, w: w - 4, h: rows.header - 4 },
      agent,
      plan: planPods(column.pods, { ...inner, y: podsY, h: Math.max(0, podsEnd - podsY), rowHeight: rows.rowHeight }),
      service,
    };
  });
}

/** The middle of a client, where its lines begin. */
export function middleOf(box: Box): number {
  return Math.round(box.x + box.w / 2);
}
