// Lays out a pod. Containers are columns, what they share is a bar beneath, and what outlives the pod is outside.
import { upperFirst } from '../../../base/text/phrases.ts';
import { type Area, areaAt } from '../../architecture/area.ts';
import { Canvas } from '../kit/canvas.ts';
import { isTrouble } from '../../legend/tones.ts';
import type { Room } from '../painted-types.ts';
import type { PodBox, PodContainer, PodVariable, PodVolume } from '../pod-types.ts';
import { type ContainerRow, containerRows, isProblemInColumn, LINE_HEIGHT } from './container-rows.ts';
import { type Density, ROOMY, SAVINGS } from './densities.ts';
import { type Folded, foldList, holdsSelection } from './folding.ts';
import { containerId, containerStatus, type State, urgencyOf, variableState, volumeState } from './states.ts';

export interface Column {
  readonly container: PodContainer;
  readonly box: Area;
  readonly rows: readonly ContainerRow[];
}

export interface Shelf<Entry> {
  readonly id: string;
  readonly entry: Entry;
  readonly box: Area;
}

export interface PodPlan {
  readonly canvas: Canvas;
  readonly pod: PodBox;
  readonly density: Density;
  readonly frame: Area;
  /** The strip at the right of the frame. */
  readonly outside: Area;
  readonly banner: { readonly box: Area; readonly text: string; readonly lines: readonly string[] } | undefined;
  /** All columns, with the fold. */
  readonly row: Area;
  readonly containers: Folded<PodContainer>;
  readonly columns: readonly Column[];
  /** The selected container, or else the one that the point is about. */
  readonly wide: PodContainer | undefined;
  /** Those of the wide column. */
  readonly variables: Folded<PodVariable> & { readonly shelves: readonly Shelf<PodVariable>[] };
  readonly volumes: Folded<PodVolume> & { readonly shelves: readonly Shelf<PodVolume>[]; readonly fold: Area };
  readonly network: Area;
}

export const FOLD_WIDTH = 28;
export const TITLE_HEIGHT = 24;

const MAX_COLUMNS = 3;
const COLUMN_GAP = 6;

export function planPod(pod: PodBox, room: Room): PodPlan {
  const isSingle = pod.containers.length === 1;
  const width = isPlain(pod) ? 420 : isSingle ? 530 : pod.containers.length > MAX_COLUMNS ? 680 : 610;
  const height = planWith(new Canvas({ ...room, width }), pod, ROOMY, 0).frame.height + 16;
  // The least height keeps the magnification steady while lines come and go.
  const canvas = new Canvas(room, { width, height: Math.max(height, isSingle ? 300 : 360) });
  let plan = planWith(canvas, pod, ROOMY, 0);
  for (const saving of SAVINGS) {
    if (plan.frame.height + 6 > canvas.height) plan = planWith(canvas, pod, { ...plan.density, ...saving }, 0);
  }
  return planWith(canvas, pod, plan.density, Math.max(3, Math.floor((canvas.height - plan.frame.height) / 2)));
}

export function foldContainers(
  pod: PodBox,
  containers: readonly PodContainer[],
  most: number,
  selected: string | undefined,
): Folded<PodContainer> {
  const weightOf = (container: PodContainer): number =>
    container.name === pod.focus
      ? 100
      : urgencyOf(containerStatus(pod, container)) +
        (container.state === 'terminated' ? -11 : { ephemeral: 3, main: 2, sidecar: 1, init: 0 }[container.role]) +
        (container.isFailing ? 20 : 0);
  return foldList(containers, { most, selected, idOf: containerId, weightOf });
}

/** Its only wire says "runs it", which leaves room to magnify it. */
function isPlain(pod: PodBox): boolean {
  const [only, ...others] = pod.containers;
  if (only === undefined || pod.life !== 'active' || containerStatus(pod, only).tone !== 'good' || only.restarts > 0)
    return false;
  return [others, only.probes, pod.services, pod.sources].every((list) => list.length === 0);
}

/** From the edge of a column to its text. */
export function insetOf(width: number): number {
  return width > 230 ? 11 : 7;
}

function planWith(canvas: Canvas, pod: PodBox, density: Density, top: number): PodPlan {
  const { selected } = canvas.room;
  const { padding, pitch } = density;
  const isSingle = pod.containers.length === 1;
  const outsideWidth = Math.round(Math.max(90, Math.min(150, 98 + (canvas.width - 500) / 5)));
  const gap = isPlain(pod) ? 52 : isSingle ? 104 : canvas.width > 560 ? 28 : 16;
  const width = Math.floor(Math.min(canvas.width - 16 - outsideWidth - gap, isSingle ? 420 : 720));
  const left = Math.round((canvas.width - width - gap - outsideWidth) / 2);
  const across = (y: number, height: number): Area => areaAt(left + padding, y, width - 2 * padding, height);

  const banner = planBanner(canvas, pod, density, across(top + density.head, 0));
  const start = across(
    (banner ? banner.box.bottom + 4 : top + density.head) + (density.hasCaptions && !isSingle ? 17 : 0),
    0,
  );
  const containers = foldContainers(pod, pod.containers, MAX_COLUMNS, selected);
  const { shown } = containers;
  const wide =
    shown.find((each) => holdsSelection(containerId(each), selected)) ??
    shown.find(({ name }) => name === pod.focus) ??
    shown.at(-1);
  const { row, columns, variables } = planColumns({ canvas, pod, density, containers, wide }, start);

  const idOf = ({ name }: PodVolume): string => `volume/${name}`;
  const folded = foldList(pod.volumes, {
    most: openCount(
      pod.volumes.map((volume) => volumeState(pod, volume)),
      density.volumes,
      density,
    ),
    selected,
    idOf,
    weightOf: (volume) =>
      urgencyOf(volumeState(pod, volume)) +
      (volume.mounts.some(({ container }) => container === wide?.name) ? 4 : 0) +
      (volume.sources.length > 0 ? 2 : 0) +
      (volume.mounts.length > 1 ? 1 : 0),
  });
  const space = pitch > 30 ? 8 : 4;
  const shelves = folded.shown.map((entry, index) => ({
    id: idOf(entry),
    entry,
    box: across(row.bottom + index * pitch + space, pitch - space),
  }));
  const fold = across(row.bottom + shelves.length * pitch, folded.hidden.length > 0 ? 10 + space : 0);
  const network = across(
    fold.bottom + (fold.height > 0 ? 2 : pod.volumes.length === 0 ? padding + 2 : space),
    density.network,
  );
  const frame = areaAt(left, top, width, network.bottom + padding - top);
  const outside = areaAt(frame.right + gap, top, outsideWidth, frame.height);
  return {
    canvas,
    pod,
    density,
    frame,
    outside,
    banner,
    row,
    containers,
    columns,
    wide,
    variables,
    volumes: { ...folded, shelves, fold },
    network,
  };
}

function openCount(states: readonly (State | undefined)[], healthy: number, { troubles }: Density): number {
  return Math.max(
    healthy,
    Math.min(
      troubles,
      states.filter((state) => isTrouble(state?.tone) || (troubles > 2 && urgencyOf(state) > 0)).length,
    ),
  );
}

function planBanner(canvas: Canvas, pod: PodBox, density: Density, { x, y, width }: Area): PodPlan['banner'] {
  const lost = pod.isNodeLost ? `Node ${pod.node} does not report, so this status may be outdated.` : undefined;
  const text = pod.problem && !isProblemInColumn(pod) ? upperFirst(pod.problem.text) : lost;
  if (text === undefined) return undefined;
  const lines = canvas.wrap(text, width - 30, density.lines);
  return { text, lines, box: areaAt(x, y, width, lines.length * LINE_HEIGHT + density.padding) };
}

function planColumns(
  plan: Pick<PodPlan, 'canvas' | 'pod' | 'density' | 'containers' | 'wide'>,
  start: Area,
): Pick<PodPlan, 'row' | 'columns' | 'variables'> {
  const { canvas, pod, density, containers, wide } = plan;
  const { selected } = canvas.room;
  const shareOf = (container: PodContainer): number =>
    container === wide ? 2.1 : container.state === 'running' || container.isFailing ? 1.3 : 1;
  let x = start.x + (containers.hidden.length > 0 ? FOLD_WIDTH + COLUMN_GAP : 0);
  const unit =
    (start.right - x + COLUMN_GAP) / containers.shown.reduce((sum, container) => sum + shareOf(container), 0);
  const tops = containers.shown.map((container): Column => {
    const width = unit * shareOf(container) - COLUMN_GAP;
    const rows = containerRows(
      { canvas, pod, density, width: width - 2 * insetOf(width), isWide: container === wide },
      container,
    );
    const box = areaAt(
      x,
      start.y,
      width,
      rows.reduce((sum, { height }) => sum + height, TITLE_HEIGHT + 2 * density.padding - 8),
    );
    x = box.right + COLUMN_GAP;
    return { container, rows, box };
  });
  const wideIndex = tops.findIndex(({ container }) => container === wide);
  const wideBox = tops[wideIndex]?.box ?? start;
  const wideId = wide ? containerId(wide) : '';
  const all = wide?.variables ?? [];
  const idOf = (variable: PodVariable): string => `${wideId}/variable/${all.indexOf(variable)}`;
  // Selecting a container brings back a variable, and with it the fold that leads to the others.
  const healthy = Math.max(density.variables, selected === wideId ? 1 : 0);
  const folded = foldList(all, {
    most: openCount(
      all.map((variable) => variableState(pod, variable)),
      healthy,
      density,
    ),
    selected,
    idOf,
    weightOf: (variable) => urgencyOf(variableState(pod, variable)) + (variable.source === undefined ? 0 : 1),
  });
  const hasWires = folded.shown.some(({ source }) => source !== undefined);
  const pitch = hasWires ? density.pitch : 22;
  const height = Math.max(18, pitch - 9);
  const block = folded.shown.length === 0 ? 0 : (folded.shown.length - 1) * pitch + height + 5;
  // The wires of the variables pass under the columns at their right.
  const endsEarly = (index: number): boolean => hasWires && index > wideIndex;
  const rowHeight = Math.max(
    TITLE_HEIGHT,
    ...tops.map(({ box }, index) => box.height + (index === wideIndex || endsEarly(index) ? block : 0)),
  );
  const row = areaAt(start.x, start.y, start.width, rowHeight);
  const columns = tops.map((column, index) => ({
    ...column,
    box: areaAt(column.box.x, row.y, column.box.width, rowHeight - (endsEarly(index) ? block : 0)),
  }));
  const shelves = folded.shown.map((entry, index) => ({
    id: idOf(entry),
    entry,
    box: areaAt(wideBox.x + 5, row.bottom - block + index * pitch, wideBox.width - 10, height),
  }));
  return { row, columns, variables: { ...folded, shelves } };
}
