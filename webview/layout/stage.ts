// Computes the sideways picture: the API server in the middle, the control plane at its left with etcd below, nodes at its right.
import { type Box, clamp } from './boxes.ts';
import { type Font, wideFont } from './font.ts';

export interface StageInput {
  readonly width: number;
  readonly height: number;
  /** Pods of each node, in drawing order. */
  readonly nodes: readonly { readonly name: string; readonly pods: number }[];
  readonly etcdMembers: number;
  /** Names of the controllers that have a row. The last one is the row "more" if there is one. */
  readonly controllers: readonly string[];
  /** The pods are glyphs without names. */
  readonly glyphs: boolean;
  readonly font?: Font;
}

export interface NodeBox extends Box {
  readonly name: string;
  /** Height of each agent's line to the API server. Absent if the agents have no row. */
  readonly proxyY: number;
  readonly kubeletY: number;
  readonly runtimeY: number;
}

/** Internet client and load balancer are in the line above the map if a slim picture has no column for them. */
export interface HeadOutside {
  readonly form: 'head';
  readonly y: number;
  readonly clientX: number;
  readonly clientW: number;
  readonly balancerX: number;
  readonly balancerW: number;
  readonly trunkX: number;
  readonly innerX: number;
}

export interface ColumnOutside {
  readonly form: 'column';
  readonly x: number;
  readonly w: number;
  readonly cx: number;
  readonly clientY: number;
  readonly balancerY: number;
  /** The vertical lines for user traffic: one that leads to every node, and one for a packet between nodes. */
  readonly trunkX: number;
  readonly innerX: number;
}

export interface StageGeometry {
  readonly width: number;
  readonly height: number;
  readonly wide: boolean;
  readonly slim: boolean;
  readonly left: Box;
  readonly hub: Box;
  readonly region: Box;
  readonly etcd: Box;
  readonly etcdRow: number;
  readonly etcdCells: number;
  readonly rowHeight: number;
  readonly leftRow: number;
  /** Middle of each row in the left column. */
  readonly leftY: ReadonlyMap<string, number>;
  readonly nodesX: number;
  readonly nodesWidth: number;
  readonly nodesEnd: number;
  readonly strip: number;
  /** Left edge of the pods, from the left edge of their node. */
  readonly podX: number;
  /** The glyphs leave no room for three rows of agents, so the agents have no names. */
  readonly compact: boolean;
  readonly nodes: readonly NodeBox[];
  readonly trayY: number;
  readonly trayHeight: number;
  readonly outside: HeadOutside | ColumnOutside;
}

export const glyphCell = 24;
const pad = 12;
const headHeight = 26;
const nodeFoot = 6;
const hubToEtcd = 14;
/** Every row is a target for the mouse. */
const rowHeight = 24;
/** Three agents, and if there is room one spare row, so that another pod does not move the nodes below. */
const agentRows = 3;
const usualRows = 4;
/** Top of the first row of the control plane. */
const leftTop = 60 + 26;
const minLeftRow = rowHeight;
/** Heading and reason. A slim picture also has a line for the pods between them if there is room. */
const trayHeights = { usual: 40, slim: 64 };

export function columnsOf(width: number) {
  const wide = width >= 920;
  const slim = width < 640;
  return {
    wide,
    slim,
    left: wide ? 184 : slim ? 128 : 152,
    gap: wide ? 60 : slim ? 24 : 32,
    hub: wide ? 192 : slim ? 132 : 156,
    gutter: wide ? 36 : slim ? 4 : 20,
    outside: wide ? 88 : slim ? 0 : 56,
    strip: wide ? 88 : 66,
    podGap: slim ? 7 : 8,
    tray: slim ? trayHeights.slim : trayHeights.usual,
  };
}

export function layoutStage(input: StageInput): StageGeometry {
  const { width, height } = input;
  const columns = columnsOf(width);
  const hubX = pad + columns.left + columns.gap;
  const hubEnd = hubX + columns.hub;
  const nodesX = hubEnd + columns.gap;
  const outsideX = width - pad - columns.outside;
  const nodesEnd = outsideX - columns.gutter;
  const nodesWidth = Math.max(96, nodesEnd - nodesX);
  const bottom = height - 8;
  const words = Math.ceil((input.font ?? wideFont).width('kube-proxy', 12));
  const strip = Math.max(columns.slim ? 0 : columns.strip, words + 8);
  const nodeLayout = layoutNodes(input, { bottom, tray: columns.tray, x: nodesX, w: nodesWidth, podX: strip + columns.podGap });
  const trayY = nodeLayout.end + (height < 560 ? 4 : 8);
  const etcdRow = rowHeight;
  const etcdHeight = Math.max(1, input.etcdMembers) * etcdRow + 8;
  const etcd: Box = { x: pad, y: bottom - 4 - etcdHeight, w: hubEnd - pad, h: etcdHeight };
  const left = layoutLeft(input, etcd.y);
  const first = nodeLayout.nodes[0];
  const second = nodeLayout.nodes[1];
  return {
    width,
    height,
    wide: columns.wide,
    slim: columns.slim,
    left: { x: pad, y: 0, w: columns.left, h: bottom },
    hub: { x: hubX, y: 0, w: columns.hub, h: etcd.y - hubToEtcd },
    region: { x: pad, y: 60, w: hubEnd - pad, h: bottom - 60 },
    etcd,
    etcdRow,
    etcdCells: columns.wide ? 14 : 10,
    rowHeight: nodeLayout.rowHeight,
    leftRow: left.row,
    leftY: left.y,
    nodesX,
    nodesWidth,
    nodesEnd,
    strip: nodeLayout.compact ? 8 : strip,
    podX: (nodeLayout.compact ? 8 : strip) + columns.podGap,
    compact: nodeLayout.compact,
    nodes: nodeLayout.nodes,
    trayY,
    trayHeight: trayY + columns.tray - 8 <= height ? columns.tray : trayHeights.usual,
    outside:
      columns.outside === 0
        ? headOutside(width, nodesEnd, input.font ?? wideFont)
        : {
            form: 'column',
            x: outsideX,
            w: columns.outside,
            cx: outsideX + columns.outside / 2,
            clientY: (first?.y ?? 0) + 2,
            balancerY: Math.max((second?.y ?? 128) + 12, (first?.y ?? 0) + 108),
            trunkX: nodesEnd + Math.round(columns.gutter * 0.7),
            innerX: nodesEnd + Math.round(columns.gutter * 0.3),
          },
  };
}

/** In a slim picture this line is in the right margin. */
function headOutside(width: number, nodesEnd: number, font: Font): HeadOutside {
  const mark = (label: string) => 20 + Math.ceil(font.width(label, 12));
  const balancerW = mark('Load balancer');
  const clientW = mark('Internet client');
  const balancerX = width - 20 - balancerW;
  return {
    form: 'head',
    y: -14,
    clientX: balancerX - 32 - clientW,
    clientW,
    balancerX,
    balancerW,
    trunkX: nodesEnd + 11,
    innerX: nodesEnd + 5,
  };
}

interface NodeRows {
  readonly nodes: readonly NodeBox[];
  readonly rowHeight: number;
  readonly compact: boolean;
  readonly end: number;
}

interface NodeArea {
  readonly bottom: number;
  readonly tray: number;
  readonly x: number;
  readonly w: number;
  readonly podX: number;
}

/** If there is too little room, the agents lose their names before the glyphs become too small. */
function layoutNodes(input: StageInput, area: NodeArea): NodeRows {
  const { bottom, tray, x, w, podX } = area;
  const gap = input.height < 560 ? 8 : 12;
  const room = bottom - tray - 6 - Math.max(0, input.nodes.length - 1) * gap;
  if (!input.glyphs) {
    const rowsWith = (least: number) => input.nodes.reduce((sum, node) => sum + Math.max(least, node.pods), 0);
    const rowsRoom = room - input.nodes.length * (headHeight + nodeFoot);
    const least = rowsWith(usualRows) * rowHeight <= rowsRoom ? usualRows : agentRows;
    return stack(input, { x, w, gap, rowHeight, compact: false, body: (pods) => Math.max(least, pods) * rowHeight });
  }
  const whole = stack(input, {
    x,
    w,
    gap,
    rowHeight,
    compact: false,
    body: (pods) => Math.max(agentRows * rowHeight, glyphRows(pods, w - podX - 6) * glyphCell),
  });
  return whole.end <= bottom - tray
    ? whole
    : stack(input, { x, w, gap, rowHeight: 12, compact: true, body: (pods) => glyphRows(pods, w - 22) * glyphCell });
}

interface Stacking {
  readonly x: number;
  readonly w: number;
  readonly gap: number;
  readonly rowHeight: number;
  readonly compact: boolean;
  readonly body: (pods: number) => number;
}

function stack(input: StageInput, how: Stacking): NodeRows {
  const { x, w, gap, rowHeight: row, compact } = how;
  const nodes: NodeBox[] = [];
  let y = 0;
  for (const { name, pods } of input.nodes) {
    const h = headHeight + how.body(pods) + (compact ? 4 : nodeFoot);
    const top = y + (compact ? 4 : headHeight);
    nodes.push({
      name,
      x,
      y,
      w,
      h,
      proxyY: top + row * 0.5,
      kubeletY: top + row * 1.5,
      runtimeY: top + row * (compact ? 1.5 : 2.5),
    });
    y += h + gap;
  }
  return { nodes, rowHeight, compact, end: Math.max(0, y - gap) };
}

/** Number of glyph rows with gaps of 8 px between owners. The result may be too high by one row. */
function glyphRows(pods: number, width: number): number {
  const columns = Math.max(1, Math.floor((width - 16) / glyphCell));
  return Math.max(1, Math.ceil(pods / columns));
}

function layoutLeft(input: StageInput, etcdY: number) {
  const rows = ['kube-scheduler', 'kube-controller-manager', ...input.controllers, 'cloud-controller-manager'];
  const row = clamp(minLeftRow, Math.floor((etcdY - hubToEtcd - leftTop - 16) / rows.length), 30);
  const y = new Map<string, number>([['kubectl', 38]]);
  let at = leftTop;
  for (const key of rows) {
    at += key === 'kube-controller-manager' || key === 'cloud-controller-manager' ? 8 : 0;
    y.set(key, at + row / 2);
    at += row;
  }
  return { row, y };
}

/** The least height with room for named pods, the left column and the API server. */
export function minStageHeight(input: Pick<StageInput, 'width' | 'nodes' | 'etcdMembers' | 'controllers'>): number {
  const { nodes } = input;
  const rowsOf = (pods: number) => Math.max(agentRows, pods);
  const rows = nodes.reduce((sum, node) => sum + rowsOf(node.pods), 0);
  const boxes = rows * rowHeight + nodes.length * (headHeight + nodeFoot) + Math.max(0, nodes.length - 1) * 8;
  const belowHub = hubToEtcd + Math.max(1, input.etcdMembers) * rowHeight + 8 + 12;
  // The line of the last kubelet must reach the API server.
  const lastPort = boxes - nodeFoot - (rowsOf(nodes.at(-1)?.pods ?? 0) - 2) * rowHeight;
  const left = leftTop + 16 + (input.controllers.length + 3) * minLeftRow;
  return Math.max(boxes + 8 + columnsOf(input.width).tray, lastPort + belowHub, left + belowHub);
}

/** True if every part has enough room at this level of detail. */
export function stageFits(geometry: StageGeometry): boolean {
  return geometry.trayY + geometry.trayHeight - 8 <= geometry.height;
}
