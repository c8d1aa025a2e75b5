// The texts that stand between the components. They are painted last, each in the longest wording that finds a free
// place.
import { grown, overlaps } from '../layout/boxes.ts';
import type { Box, Point } from '../layout-types.ts';
import { assumedWords } from '../legend/assumed-foot.ts';
import { boxAt, contains, segmentsOf } from '../paint/geometry.ts';
import { type Run, widthOf } from '../paint/words.ts';
import { at } from './area.ts';
import type { Arrow } from './arrows.ts';
import { BAD, JOB, type TextLook, WARNING } from './component-box.ts';
import { podCount } from './machine-frame.ts';
import { objectName, shownPods } from './node-pods.ts';
import { isDecider, spokeOf } from './routes.ts';
import type { Sheet } from './sheet.ts';

/** Gives the left ends of the places to try, for a text of this width. */
type Places = (width: number) => readonly Point[];

/** Only the room chooses the title of the nodes, so that it stays the same from step to step. */
const WIDE_ROW = 600;

export function addCaptions(sheet: Sheet, arrows: readonly Arrow[]): void {
  const { plan, cluster } = sheet;
  const { row, balancer } = plan;
  const said = new Set<string | undefined>();
  const labelled = arrows.filter(({ isCurrent, labels }) => isCurrent && labels.length > 0);
  // What a component does matters more than what it saw.
  for (const arrow of labelled.sort(
    (a, b) => Number(a.message.kind === 'watch') - Number(b.message.kind === 'watch'),
  )) {
    const { message, labels } = arrow;
    if (said.has(labels[0])) continue;
    const isWatch = message.kind === 'watch';
    const look: TextLook = message.isFailed ? BAD : isWatch ? JOB : { ink: 'strong' };
    if (
      addCaption(sheet, `label ${said.size}`, isWatch ? [...labels, 'watch'] : labels, look, placesBeside(sheet, arrow))
    )
      said.add(labels[0]);
  }
  addQueueCaption(sheet);
  const hasOnlyWorkers = [...sheet.open, ...sheet.folded].every((machine) => !cluster.planes.includes(machine));
  const title: TextLook = { ink: 'runText', face: 'strong', size: plan.hasTitleRow ? 12 : 11 };
  const right = (plan.fold ?? plan.nodes.at(-1)?.frame ?? row).right;
  // Right after the number of a step, the title would read as a count of nodes.
  const apart: Places = (width) =>
    [at(right - 8 - width, row.y - 9)].filter(
      ({ x, y }) => !sheet.current || sheet.isFree(boxAt(x - 16, y - 6, 16, 12)),
    );
  if (plan.band === undefined)
    addCaption(sheet, 'nodes', [hasOnlyWorkers && row.width >= WIDE_ROW ? 'Worker nodes' : 'Nodes'], title, apart);
  const corner: Places = (width) => [
    at(cluster.cloud ? row.right - 2 - width : balancer.right + 10, balancer.midY + (cluster.cloud ? 10 : 0)),
  ];
  const assumed = assumedWordings(sheet);
  const faults = cluster.outsideFaults;
  const troubles = [
    faults.map(({ title }) => title).join('; '),
    faults.map(({ badge }) => badge).join(', '),
    `${faults.length} faults`,
  ];
  if (faults.length > 0) addCaption(sheet, 'outside', troubles, BAD, corner);
  else if (plan.hasTraffic && assumed.length > 0) addCaption(sheet, 'assumed', assumed, JOB, corner);
  else if (plan.hasTraffic && sheet.isTaught('balancer') && !awaitsCloud(sheet))
    addCaption(sheet, 'origin', cluster.balancer.origin, JOB, corner);
  if (plan.isSplit && !cluster.isEtcdExternal && cluster.etcd.instances.some(({ standing }) => standing === 'leader'))
    addRaftCaption(sheet);
}

/** A replay may tell the cloud controller's step after others that took longer. */
function awaitsCloud({ scene, current }: Sheet): boolean {
  const own = scene.flow?.steps.find(({ actors }) => actors[0].part === 'cloud');
  return own !== undefined && current !== undefined && current.number < own.number;
}

/** What the ≈ on a tile stands for. Empty if no tile has it. */
function assumedWordings({ open }: Sheet): readonly string[] {
  const marked = open.flatMap(({ pods }) => pods.filter(({ tile, isHidden }) => tile.isAssumed && !isHidden));
  const programs = [...new Set(marked.map(({ workload, key }) => objectName(workload || key)))];
  return programs.length === 0
    ? []
    : [...assumedWords({ programs }), 'Assumed program', 'assumed'].map((text) => `≈ ${text}`);
}

function addCaption(sheet: Sheet, key: string, wordings: readonly string[], look: TextLook, places: Places): boolean {
  const { row, band, control, planes } = sheet.plan;
  const taken = band ? [row, grown(band, 4)] : [row];
  const frames = [control, ...planes.map(({ frame }) => frame)];
  const isClear = (box: Box): boolean =>
    !taken.some((area) => overlaps(area, box)) &&
    frames.every((frame) => contains(frame, box) || !overlaps(frame, box)) &&
    sheet.isFree(box);
  for (const text of wordings) {
    const runs: readonly Run[] = [{ size: 11, ...look, text }];
    const width = widthOf(sheet.scene.measure, runs);
    const box = places(width)
      .map(({ x, y }) => boxAt(x - 2, y - 6, width + 4, 12))
      .find(isClear);
    if (box === undefined) continue;
    sheet.add(
      'marks',
      { key: `caption ${key}`, role: 'caption', box, label: look === BAD ? (wordings[0] ?? '') : '' },
      (pen) => {
        pen.solids.push(box);
        pen.text(runs, box.x + 2, box.y + 6);
      },
    );
    return true;
  }
  return false;
}

function placesBeside(sheet: Sheet, { path, message }: Arrow): Places {
  const { plan } = sheet;
  const plane = sheet.planeOf(message.from);
  const segments = segmentsOf(path).filter(([a, b]) => Math.abs(a.x - b.x) + Math.abs(a.y - b.y) > 10);
  // The end at the API server is shared with other arrows, so the other end comes first.
  if (message.from.part === 'api') segments.reverse();
  return (width) =>
    segments.flatMap(([a, b]) => {
      if (a.y === b.y)
        return Math.abs(a.x - b.x) < width ? [] : [-9, 9].map((by) => at((a.x + b.x - width) / 2, a.y + by));
      const crosses = (y: number): boolean => Math.min(a.y, b.y) < y && y < Math.max(a.y, b.y);
      const y =
        [(plan.planes[0].scheduler.bottom + plan.planes[0].api.y) / 2, plan.row.y - 12, plan.row.bottom + 11].find(
          crosses,
        ) ?? (a.y + b.y) / 2;
      // At the right, it may have to follow some numbers.
      const [left, right] = [[at(a.x - 8 - width, y)], [8, 29, 50, 71].map((by) => at(a.x + by, y))];
      if (isDecider(message.to.part)) return left;
      const sender = message.from.part;
      if (!isDecider(sender)) return right;
      // Below another component, the label would read as that component's.
      const others = (['controllers', 'scheduler', 'cloud'] as const).flatMap((part) =>
        part === sender ? [] : (plane[part] ?? []),
      );
      return [...right, ...left].filter(
        ({ x }) => !others.some((box) => box.x < x + width / 4 && x + (3 * width) / 4 < box.right),
      );
    });
}

/** Counts the waiting pods if the scheduler's box cannot. */
function addQueueCaption(sheet: Sheet): void {
  const { length } = shownPods(sheet, sheet.cluster.waiting);
  const { scheduler, api } = sheet.planeOf({ part: 'scheduler' });
  if (length === 0 || (scheduler.height >= 32 && sheet.cluster.scheduler.trouble === '')) return;
  const [x, y] = [spokeOf(scheduler, api)[0]?.x ?? 0, (scheduler.bottom + api.y) / 2 + (scheduler.height < 40 ? 2 : 0)];
  const wordings = [`${podCount(length)} waiting`, `${length} waiting`, podCount(length)];
  addCaption(sheet, 'queue', wordings, WARNING, (width) => [at(x + 5, y), at(x - 6 - width, y)]);
}

function addRaftCaption(sheet: Sheet): void {
  const [{ etcd, frame }] = sheet.plan.planes;
  const runs: readonly Run[] = [{ text: 'Raft log', size: 11, ...JOB }];
  const box = boxAt(etcd.midX + 46, frame.bottom + 5, widthOf(sheet.scene.measure, runs), 12);
  if (sheet.current) return;
  sheet.add('marks', { key: 'caption raft', role: 'note', box }, (pen) => {
    pen.solids.push(box);
    pen.rect(grown(box, 4, 0), 0, { fill: 'plane' });
    pen.text(runs, box.x, box.y + 6);
  });
}
