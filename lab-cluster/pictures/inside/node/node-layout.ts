// Places the parts of a node. A low picture leaves out what is outside the node.
import { type Area, areaAt } from '../../architecture/area.ts';
import { stackedBands } from '../kit/shapes.ts';

type Inside =
  | 'frame'
  | 'head'
  | 'kubelet'
  | 'adapter'
  | 'runtime'
  | 'proxy'
  | 'plugin'
  | 'handler'
  | 'pods'
  | 'kernel'
  | 'rules'
  | 'bridge';

export interface NodeLayout extends Readonly<Record<Inside, Area>> {
  readonly api: Area | undefined;
  readonly clients: Area | undefined;
}

export const MIN_NODE_HEIGHT = 190;
const GAP = 44;
const LOW = [0, 0, 33, 22, 20, 22, 10, 30, 8, 37, 4, 0];
const MIDDLE = [20, 5, 42, 30, 22, 30, 14, 32, 10, 38, 5, 16];
const HIGH = [26, 10, 54, 44, 30, 44, 22, 42, 14, 62, 8, 22];

/** Without an adapter, the runtime takes its place too. */
export function layOutNode(room: number, height: number, hasAdapter: boolean): NodeLayout {
  const isLow = height < 270;
  const band = isLow
    ? stackedBands(height, LOW, [0, 0, ...MIDDLE.slice(2, -1), 0])
    : stackedBands(height, MIDDLE, HIGH);
  const width = Math.min(room - 16, 720);
  const frame = areaAt((room - width) / 2, band(2).y, width, band(10).bottom - band(2).y);
  const [x, inner] = [frame.x + 18, width - 28];
  const column = (inner - 2 * GAP) / 3;
  const cell = (row: number, index: number): Area => band(row, x + index * (column + GAP), column);
  const kernel = band(9, x - 8, inner + 8);
  const isTall = kernel.height > 56;
  const tall = isTall ? 32 : Math.min(36, kernel.height - 7);
  const rules = areaAt(x, isTall ? kernel.y + 7 : kernel.midY - tall / 2, column + GAP + 44, tall);
  return {
    api: isLow ? undefined : band(0, x, 260),
    clients: isLow ? undefined : band(11, x, inner),
    frame,
    head: band(2, x, inner),
    kubelet: cell(3, 0),
    adapter: cell(3, 1),
    runtime: hasAdapter ? cell(3, 2) : band(3, x + column + GAP, 2 * column + GAP),
    proxy: cell(5, 0),
    plugin: cell(5, 1),
    handler: cell(5, 2),
    pods: band(7, x + 28, inner - 28),
    kernel,
    rules,
    bridge: areaAt(rules.right + 24, rules.y, kernel.right - rules.right - (isTall ? 32 : 96), tall),
  };
}
