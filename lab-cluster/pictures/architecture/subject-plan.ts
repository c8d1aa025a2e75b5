// The floor plan with room for a subject. The control plane stays where it is, and the nodes keep their columns.
import { type Area, areaAt } from './area.ts';
import type { FloorPlan } from './floor-plan.ts';
import { cellsOf, type NodePlan } from './node-plan.ts';

/** A painter always gets `least`. If the panel has no room for that, the diagram scrolls. */
export interface Heights {
  readonly least: number;
  readonly most: number;
}

export interface Room {
  /** Between the control plane and the nodes. */
  readonly band: Heights;
  /** In each open node, below its strip. */
  readonly body: Heights;
  /** Below the nodes. */
  readonly foot?: number;
  /** False if the body draws the parts of the node itself. */
  readonly hasStrip?: boolean;
}

interface Wishes {
  readonly room: Room;
  readonly hasTraffic: boolean;
  readonly isUnfolded: boolean;
}

const STRIP_HEIGHT = 18;
const BAR_PITCH = STRIP_HEIGHT + 3;
/** The gaps above and below the band, a node's heading, and the margins below a node's body and below the nodes. */
const GAPS = {
  low: { above: 11, below: 21, heading: 20, foot: 3, margin: 5 },
  tall: { above: 17, below: 26, heading: 24, foot: 5, margin: 8 },
};
/** The cells of folded nodes need some height, even if the open nodes have no body. */
const MIN_BODY_BESIDE_FOLD = 24;

export function withRoom(usual: FloorPlan, { room, hasTraffic, isUnfolded }: Wishes): FloorPlan {
  const { control, row: columns } = usual;
  const gaps = GAPS[usual.isTall ? 'tall' : 'low'];
  const bars = isUnfolded ? 3 : 1;
  const head = gaps.heading + (room.hasStrip === false ? 0 : bars * BAR_PITCH);
  const traffic = hasTraffic ? usual.client.bottom - columns.bottom : 0;
  const fixed = control.bottom + gaps.above + gaps.below + head + gaps.foot + (room.foot ?? 0) + traffic + gaps.margin;
  const least = Math.max(room.body.least, usual.fold ? MIN_BODY_BESIDE_FOLD : 0);
  const [bandHeight, bodyHeight] = shared(usual.height - fixed, room.band, {
    least,
    most: Math.max(least, room.body.most),
  });
  const band = areaAt(columns.x, control.bottom + gaps.above, columns.width, bandHeight);
  const row = areaAt(columns.x, band.bottom + gaps.below, columns.width, head + bodyHeight + gaps.foot);
  const inRow = ({ x, width }: Area): Area => areaAt(x, row.y, width, row.height);
  const drop = row.bottom - columns.bottom;
  const lowered = ({ x, y, width, height }: Area): Area => areaAt(x, y + drop, width, height);
  const fold = usual.fold && inRow(usual.fold);
  return {
    ...usual,
    height: Math.max(usual.height, fixed + bandHeight + bodyHeight),
    band,
    hasTraffic,
    row,
    nodes: usual.nodes.map(({ frame }) => nodeWithStrip(inRow(frame), gaps.heading, head, bodyHeight)),
    fold,
    cells: fold ? cellsOf(fold, usual.cells.length) : [],
    client: lowered(usual.client),
    balancer: lowered(usual.balancer),
    trunkY: row.y - 11,
    pipeY: usual.pipeY + drop,
  };
}

/**
 * Both grow by the same share of what they could use, but a very high body leaves the band a third of the spare height.
 */
function shared(height: number, band: Heights, body: Heights): readonly [number, number] {
  const spare = Math.max(0, height - band.least - body.least);
  const [bandRange, bodyRange] = [band.most - band.least, body.most - body.least];
  const forBand = Math.min(bandRange, spare * Math.max(1 / 3, bandRange / Math.max(1, bandRange + bodyRange)));
  return [Math.floor(band.least + forBand), Math.floor(body.least + Math.min(bodyRange, spare - forBand))];
}

/** The strip lies where the first bar does. */
function nodeWithStrip(frame: Area, heading: number, head: number, bodyHeight: number): NodePlan {
  const [x, width] = [frame.x + 5, frame.width - 10];
  const bar = (index: number): Area => areaAt(x, frame.y + heading + index * BAR_PITCH, width, STRIP_HEIGHT);
  const pods = areaAt(x, frame.y + head, width, bodyHeight);
  return {
    frame,
    kubelet: bar(0),
    runtime: bar(1),
    proxy: bar(2),
    pods,
    meters: [],
    dropX: frame.x + 22,
    gutterX: frame.x + 3,
  };
}
