// The row of nodes in the floor plan: the open places with their parts, and a small cell for each folded node.
import { type Area, areaAt } from './area.ts';

export interface NodePlan {
  readonly frame: Area;
  readonly kubelet: Area;
  readonly runtime: Area;
  readonly pods: Area;
  readonly proxy: Area;
  /** For CPU and memory. Only an opened node has them. */
  readonly meters: readonly Area[];
  /** Where the trunk comes down to the kubelet. */
  readonly dropX: number;
  /** The free strip left of the parts. */
  readonly gutterX: number;
}

export interface NodeRowPlan {
  readonly nodes: readonly NodePlan[];
  readonly fold: Area | undefined;
  readonly cells: readonly Area[];
}

interface Form {
  readonly isTall: boolean;
  readonly isWide: boolean;
}

const MIN_NODE_WIDTH = 152;
const MAX_NODE_WIDTH = 380;

export function planNodes(
  row: Area,
  machines: { readonly nodes: number; readonly hasOpenedNode: boolean },
  form: Form,
): NodeRowPlan {
  const { nodes: count, hasOpenedNode } = machines;
  const gap = form.isWide ? 12 : 8;
  const places = Math.max(3, Math.floor(row.width / 190));
  const besideFold = count - places < 6 ? places - 1 : form.isWide || count <= (form.isTall ? 20 : 12) ? 2 : 1;
  const open = hasOpenedNode ? 1 : count <= places ? count : besideFold;
  const columns = open === count ? count : places;
  const shared = Math.min(open === count ? MAX_NODE_WIDTH : count > 12 ? 184 : 230, (row.width + gap) / columns - gap);
  const width = hasOpenedNode ? row.width - (count === 1 ? 0 : row.width * 0.2) : Math.max(MIN_NODE_WIDTH, shared);
  const left = open === count ? row.midX - (open * (width + gap) - gap) / 2 : row.x;
  const nodes = Array.from({ length: open }, (_, index) => {
    const frame = areaAt(left + index * (width + gap), row.y, width, row.height);
    return hasOpenedNode ? openedNode(frame, form) : form.isTall ? tallNode(frame) : lowNode(frame);
  });
  if (open === count) return { nodes, fold: undefined, cells: [] };
  const foldX = left + open * (width + gap);
  const fold = areaAt(foldX, row.y, row.right - foldX, row.height);
  return { nodes, fold, cells: cellsOf(fold, count - open) };
}

function tallNode(frame: Area): NodePlan {
  const [x, width] = [frame.x + 11, frame.width - 17];
  const height = Math.min(28, Math.round(23 + (frame.height - 156) / 20));
  const kubelet = areaAt(x, frame.y + 26, width, height);
  const runtime = areaAt(x, kubelet.bottom + 9, width, height);
  const proxy = areaAt(x, frame.bottom - 7 - height, width, height);
  const pods = areaAt(x, runtime.bottom + 6, width, proxy.y - runtime.bottom - 12);
  return { frame, kubelet, runtime, pods, proxy, meters: [], dropX: x + 14, gutterX: frame.x + 5 };
}

function lowNode(frame: Area): NodePlan {
  const [x, width] = [frame.x + 9, frame.width - 13];
  const height = Math.min(36, (frame.height - 36) / 2);
  const [gap, proxyWidth] = width > 185 ? [14, 102] : [6, 86];
  const kubelet = areaAt(x, frame.y + 22, Math.min(104, (width - gap) / 2 - 2.5), height);
  const runtime = areaAt(kubelet.right + gap, kubelet.y, width - kubelet.width - gap, height);
  const proxy = areaAt(x, frame.bottom - 5 - height, proxyWidth, height);
  const podsX = proxy.right + gap - 2;
  const pods = areaAt(podsX, kubelet.bottom + 8, x + width - podsX + 2, proxy.bottom - kubelet.bottom - 7);
  return { frame, kubelet, runtime, pods, proxy, meters: [], dropX: x + 12, gutterX: frame.x + 4 };
}

/** The parts keep a column at the left, and the pods get all the rest. */
function openedNode(frame: Area, { isTall }: Form): NodePlan {
  const column = areaAt(frame.x, frame.y, 156, frame.height);
  const plan = isTall ? tallNode(column) : lowNode(column);
  const meters = [0, 1].map((index) =>
    isTall
      ? areaAt(plan.pods.x + 2, plan.pods.midY - 20 + index * 21, plan.pods.width - 4, 18)
      : areaAt(frame.x + 130 + index * 68, frame.y + 4, index === 0 ? 60 : 82, 17),
  );
  const top = plan.kubelet.y;
  return {
    ...plan,
    frame,
    meters,
    pods: areaAt(column.right + 4, top, frame.right - column.right - 9, frame.bottom - top - 4),
  };
}

/** Takes the grid with the largest cells. Cells with room for a name are twice as wide as high. */
export function cellsOf(fold: Area, count: number): readonly Area[] {
  const [width, height] = [fold.width - 10, fold.height - 27];
  const sizeWith = (columns: number): number => Math.min(width / columns / 1.9, height / Math.ceil(count / columns));
  let columns = 1;
  for (let tried = 2; tried <= count; tried++) if (sizeWith(tried) > sizeWith(columns)) columns = tried;
  const [across, down] = [width / columns, Math.min(64, height / Math.ceil(count / columns))];
  const gap = Math.min(4, down / 6);
  return Array.from({ length: count }, (_, index) =>
    areaAt(
      fold.x + 5 + gap / 2 + (index % columns) * across,
      fold.y + 24 + Math.floor(index / columns) * down,
      across - gap,
      down - gap,
    ),
  );
}
