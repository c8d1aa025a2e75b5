// The one layout of the architecture diagram. It knows the size and the machines, never the step. subject-plan.ts makes
// room in it.
import { type Area, areaAt } from './area.ts';
import { type NodeRowPlan, planNodes } from './node-plan.ts';

export interface Machines {
  /** Control-plane nodes with an API server of their own. */
  readonly planes: number;
  readonly nodes: number;
  readonly hasCloud: boolean;
  readonly isEtcdExternal: boolean;
  readonly hasOpenedNode: boolean;
}

export interface PlanePlan {
  readonly frame: Area;
  readonly controllers: Area;
  readonly scheduler: Area;
  readonly cloud: Area | undefined;
  readonly api: Area;
  readonly etcd: Area;
}

/** All lengths are before magnification. */
export interface FloorPlan extends NodeRowPlan {
  readonly width: number;
  readonly height: number;
  readonly scale: number;
  /** The parts of a node are stacked. Otherwise they stand two by two. */
  readonly isTall: boolean;
  /** Each control-plane node is drawn. Otherwise `planes` has one entry for all. */
  readonly isSplit: boolean;
  /** The title of the control plane has a row inside the frame. Otherwise it lies on the border. */
  readonly hasTitleRow: boolean;
  readonly you: Area;
  readonly kubectl: Area;
  readonly control: Area;
  readonly planes: readonly [PlanePlan, ...PlanePlan[]];
  /** What kubectl and the nodes connect to: the API server, or the load balancer of several. */
  readonly hub: Area;
  /**
   * The room of a subject between the control plane and the nodes. With it, the parts of each node fold into a strip.
   */
  readonly band: Area | undefined;
  readonly row: Area;
  /** Whether the client and the load balancer are drawn. */
  readonly hasTraffic: boolean;
  readonly client: Area;
  readonly balancer: Area;
  /** The heights of three horizontal lines: through the gates, to the nodes, and from the load balancer. */
  readonly axisY: number;
  readonly trunkY: number;
  readonly pipeY: number;
}

const MIN_WIDTH = 500;
/**
 * A panel that is only a little too small, as above a laptop's terminal, shows the whole diagram instead of scrolling.
 */
const MIN_SCALE = 0.85;
const MAX_SCALE = 1.6;
const MAX_POD_HEIGHT = 320;
const MIN_PLANE_WIDTH = 230;
const LEFT = 10;

/** From top to bottom: the least and the greatest height of each band, in the three forms. */
const BANDS = {
  above: { low: [10, 10], tall: [7, 10], split: [7, 10] },
  title: { low: [11, 25], tall: [25, 28], split: [54, 56] },
  deciders: { low: [24, 44], tall: [44, 50], split: [44, 50] },
  spokes: { low: [22, 26], tall: [26, 34], split: [23, 28] },
  api: { low: [44, 68], tall: [72, 82], split: [52, 56] },
  foot: { low: [5, 8], tall: [8, 12], split: [64, 68] },
  trunk: { low: [22, 30], tall: [37, 40], split: [33, 38] },
  nodes: { low: [82, 102], tall: [156, 176], split: [156, 176] },
  pipes: { low: [14, 18], tall: [20, 28], split: [20, 24] },
  traffic: { low: [24, 28], tall: [32, 38], split: [30, 36] },
  below: { low: [6, 10], tall: [6, 12], split: [7, 10] },
} as const;

type Form = 'low' | 'tall' | 'split';
type Band = (name: keyof typeof BANDS, x: number, width: number) => Area;

export function floorPlan(size: { readonly width: number; readonly height: number }, machines: Machines): FloorPlan {
  const splitWidth = Math.max(960, 270 + machines.planes * MIN_PLANE_WIDTH);
  const isSplit = machines.planes > 1 && size.width >= splitWidth && size.height >= heightOf('split', 0);
  const usualWidth = isSplit ? splitWidth + 40 : size.height > size.width * 0.85 ? 520 : 690;
  const fit = Math.min(1, size.width / MIN_WIDTH, size.height / heightOf('low', 0));
  const scale = Math.max(
    fit < MIN_SCALE ? 1 : fit,
    Math.min(size.width / usualWidth, size.height / (isSplit ? 520 : 480), MAX_SCALE),
  );
  const [width, height] = [Math.max(MIN_WIDTH, size.width / scale), Math.max(heightOf('low', 0), size.height / scale)];
  const isTall = height >= heightOf('tall', 0);
  const band = bandsOf(isSplit ? 'split' : isTall ? 'tall' : 'low', height);
  const isWide = width > 620;
  const row = band('nodes', LEFT, width - 18 - LEFT);
  const title = band('title', isWide ? 96 : 80, 0);
  const control = areaAt(title.x, title.y, row.right - title.x, band('foot', 0, 0).bottom - title.y);
  const planes = isSplit ? splitPlanes(control, band, machines) : mergedPlane(control, band, machines);
  const hub = isSplit ? areaAt(control.x + 12, control.bottom - 34, control.width - 24, 26) : planes[0].api;
  const axisY = hasGateRow(hub) ? hub.bottom - 29 : hub.midY;
  const kubectlHeight = hasGateRow(hub) || isSplit ? 52 : 44;
  const kubectl = areaAt(LEFT, axisY - kubectlHeight / 2 - (isSplit ? 10 : 0), isWide ? 60 : 52, kubectlHeight);
  const [clientWidth, balancerWidth] = isWide ? [176, 230] : isTall ? [126, 140] : [82, 208];
  return {
    ...planNodes(row, machines, { isTall, isWide }),
    width,
    height,
    scale,
    isTall,
    isSplit,
    hasTitleRow: title.height > 21,
    you: areaAt(LEFT, isSplit ? kubectl.y - 80 : planes[0].controllers.midY - 26, kubectl.width, 46),
    kubectl,
    control,
    planes,
    hub,
    band: undefined,
    row,
    hasTraffic: true,
    client: band('traffic', LEFT, clientWidth),
    balancer: band('traffic', Math.max(row.midX - balancerWidth / 2, LEFT + clientWidth + 38), balancerWidth),
    axisY,
    trunkY: control.bottom + (isTall ? 9 : 10),
    pipeY: row.bottom + band('pipes', 0, 0).height / 2 + 1,
  };
}

/** The gates stand on the line of the request, with their names below. */
export function hasGateRow(api: Area): boolean {
  return api.height >= 64;
}

function heightOf(form: Form, end: 0 | 1): number {
  return Object.values(BANDS).reduce((sum, band) => sum + band[form][end], 0);
}

/** Pods get most of the spare height, once the jobs and gates have their room. */
function bandsOf(form: Form, height: number): Band {
  const [spare, range] = [height - heightOf(form, 0), heightOf(form, 1) - heightOf(form, 0)];
  const share = Math.min(1, (spare * (form === 'low' ? 1 : 0.3)) / range);
  const forPods = Math.min(MAX_POD_HEIGHT, spare - share * range);
  let y = (spare - share * range - forPods) / 2;
  const edges = new Map<string, readonly [number, number]>();
  for (const [name, band] of Object.entries(BANDS)) {
    const [least, most] = band[form];
    const top = Math.round(y);
    y += least + (most - least) * share + (name === 'nodes' ? forPods : 0);
    edges.set(name, [top, Math.round(y)]);
  }
  return (name, x, width) => {
    const [top, bottom] = edges.get(name) ?? [0, 0];
    return areaAt(x, top, width, bottom - top);
  };
}

function mergedPlane(frame: Area, band: Band, { hasCloud }: Machines): FloorPlan['planes'] {
  const [padding, gap, etcdWidth, wire] = frame.width > 522 ? [12, 10, 116, 42] : [8, 6, 78, 28];
  const [x, width] = [frame.x + padding, frame.width - 2 * padding];
  const extra = (width - 2 * gap - 378) / 3;
  const controllers = band('deciders', x, hasCloud ? 149 + extra : (width - gap) / 2);
  const scheduler = band('deciders', controllers.right + gap, hasCloud ? 98 + extra : controllers.width);
  const cloud = hasCloud ? band('deciders', scheduler.right + gap, 131 + extra) : undefined;
  const [api, etcd] = [band('api', x, width - etcdWidth - wire), band('api', x + width - etcdWidth, etcdWidth)];
  return [{ frame, controllers, scheduler, cloud, api, etcd }];
}

function splitPlanes(control: Area, band: Band, { planes, isEtcdExternal }: Machines): FloorPlan['planes'] {
  const [top, bottom] = [control.y + 28, band('api', 0, 0).bottom + 8];
  const external = areaAt(control.right - 140, top, 128, bottom - top);
  const pitch = (control.width - 12 - (isEtcdExternal ? 140 : 0)) / planes;
  const plane = (index: number): PlanePlan => {
    const frame = areaAt(control.x + 12 + index * pitch, top, pitch - 12, bottom - top);
    const controllers = band('deciders', frame.x + 8, Math.min(frame.width - 120, frame.width * 0.56));
    return {
      frame,
      controllers,
      scheduler: band('deciders', controllers.right + 6, frame.right - controllers.right - 14),
      cloud: undefined,
      api: band('api', frame.x + 8, frame.width - (isEtcdExternal ? 16 : 114)),
      etcd: isEtcdExternal ? external : band('api', frame.right - 82, 74),
    };
  };
  return [plane(0), ...Array.from({ length: planes - 1 }, (_, index) => plane(index + 1))];
}
