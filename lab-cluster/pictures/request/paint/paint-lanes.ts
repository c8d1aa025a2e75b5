// Paints what lies behind the wires: the nodes, the band of each Service, and the fence of a policy that dropped the
// request.
import { type Area, areaAt, at } from '../../architecture/area.ts';
import { type Canvas, MUTED, STRONG } from '../../inside/kit/canvas.ts';
import { boundsOf, grown } from '../../layout/boxes.ts';
import type { PathService } from '../request-types.ts';
import { CHIP, LINE } from './block-size.ts';
import { paintEdgeChip, type PlacedBlock } from './paint-block.ts';
import { MAX_LANE_TITLE, type PlacedRow, type Plan } from './plan.ts';

const CAPTION = { ...MUTED, anchor: 'middle', cut: 'all' } as const;

/** The block that the request passes. */
export function passedBlock(row: PlacedRow | undefined): PlacedBlock | undefined {
  return row?.blocks[row.lane ?? -1]?.[0];
}

export function paintLaneFrames(canvas: Canvas, plan: Plan): void {
  for (const { area, hasRules } of plan.lanes)
    canvas.pen.rect(
      area,
      9,
      hasRules ? { fill: 'machine', stroke: 'runRim' } : { fill: 'frame', stroke: 'quiet', dashes: '5 4' },
    );
  for (const [index, row] of plan.rows.entries()) {
    const { service, ingress } = row.call;
    if (row.kind === 'service' && service !== undefined) paintBand(canvas, plan, row, service);
    const [gate, pod] = [passedBlock(row)?.area, passedBlock(plan.rows[index + 1])?.area];
    if (row.kind !== 'ingress' || ingress?.result !== 'dropped' || gate === undefined || pod === undefined) continue;
    const fence = boundsOf([areaAt(gate.midX, gate.midY, 0, 0), pod]);
    canvas.pen.rect(grown(fence, 4), 12, { stroke: 'edge', dashes: '5 3' });
  }
}

/** They cover the wire that enters a node with a long name. */
export function paintLaneTitles(canvas: Canvas, { lanes, framing: { isWide } }: Plan): void {
  for (const { title, area, hasRules } of lanes) {
    const text = canvas.fit(title, isWide ? MAX_LANE_TITLE : area.width - 12, { cut: 'name' });
    const width = canvas.widthOf(text);
    const x = isWide ? area.right - 7 - width : area.x + 6;
    canvas.pen.rect(areaAt(x, area.y + 4, width, 12), 2, { fill: hasRules ? 'machine' : 'frame' });
    canvas.text(text, x, area.y + 10, width, MUTED);
  }
}

/** The part of a cell that a wide block leaves free. */
function beside(cell: Area, block: Area | undefined): Area {
  if (block === undefined) return cell;
  const [left, right] =
    cell.midX < block.midX ? [cell.x, Math.min(cell.right, block.x)] : [Math.max(cell.x, block.right), cell.right];
  return areaAt(left, cell.y, Math.max(0, right - left), cell.height);
}

function paintBand(canvas: Canvas, { lanes, framing: { isWide } }: Plan, row: PlacedRow, service: PathService): void {
  const { top, bottom } = passedBlock(row)?.block ?? {};
  const [start, end] = [row.start + (top ? CHIP / 2 : 0), row.end - (bottom ? CHIP / 2 : 0)];
  const across = ({ x, y, width, height }: Pick<Area, 'x' | 'y' | 'width' | 'height'>): Area =>
    isWide ? areaAt(row.start, y + 3, row.end - row.start, height - 6) : areaAt(x + 3, start, width - 6, end - start);
  if (!lanes.some(({ hasRules }) => hasRules)) return;
  const band = across(boundsOf(lanes.filter(({ hasRules }) => hasRules).map(({ area }) => area)));
  canvas.pen.rect(band, 9, { fill: 'trafficHalo', opacity: 0.06 });
  canvas.pen.rect(band, 9, { stroke: 'trafficRim', dashes: '3 3' });

  // Rules that failed on this node may differ from those of the others.
  if (service.node === undefined || (top?.isCross && !service.localPolicy)) return;
  const { port, nodePort, targetPort, localPolicy } = service;
  const ports = [nodePort === undefined ? ['port', port] : ['nodePort', nodePort], ['targetPort', targetPort]] as const;
  const cells = lanes
    .filter(({ hasRules }, lane) => hasRules && lane !== row.lane)
    .map(({ area }) => (isWide ? across(area) : beside(across(area), passedBlock(row)?.area)));
  for (const [index, cell] of cells.entries()) {
    if (row.isOpen && top) {
      canvas.text(
        localPolicy ? ['only its own pods', 'own pods'] : 'same rules',
        cell.midX,
        cell.midY,
        cell.width - 2,
        CAPTION,
      );
      const chip = { words: [`nodePort ${nodePort}`, `${nodePort}`], tone: 'traffic' } as const;
      const fits = cell.height >= (isWide ? 52 : 32);
      if (nodePort !== undefined && fits)
        paintEdgeChip(canvas, chip, at(cell.midX, isWide ? cell.midY - 18 : cell.y), cell.width + 4);
      continue;
    }
    const [name, value] = ports[index] ?? [];
    if (value === undefined) continue;
    if (!isWide) canvas.text([`${name} ${value}`, `:${value}`], cell.midX, cell.midY, cell.width - 4, CAPTION);
    else if (canvas.text(String(name), cell.midX, cell.midY - LINE / 2, cell.width, CAPTION) > 0)
      canvas.text(String(value), cell.midX, cell.midY + LINE / 2, cell.width - 2, { ...STRONG, anchor: 'middle' });
  }
}
