// Paints the path of a request, with one connection open. It tries ever smaller forms until one fits the room.
import { Canvas, MUTED } from '../inside/kit/canvas.ts';
import { withAssumedFoot } from '../inside/kit/foot.ts';
import type { Painted, Room } from '../inside/painted-types.ts';
import { lengthOf, type Path, rounded, short } from '../paint/geometry.ts';
import { HUES } from '../paint/inks.ts';
import { tileGradients } from '../legend/pod-tile.ts';
import { chainThrough, connectionsOf, decidingPlace, isOnlyLookup } from './connections.ts';
import { headAbove, paintHead } from './paint/head.ts';
import { paintBlock, TILE_PREFIX } from './paint/paint-block.ts';
import { paintLaneFrames, paintLaneTitles, passedBlock } from './paint/paint-lanes.ts';
import { paintLookup } from './paint/paint-lookup.ts';
import { paintMargin } from './paint/paint-margin.ts';
import { paintWires } from './paint/paint-wires.ts';
import { type Plan, planOf } from './paint/plan.ts';
import { requestLines } from './request-text.ts';
import type { PathPlace, RequestPath } from './request-types.ts';
import type { Framing } from './rows/row-types.ts';
import { assumedPathWords } from './wording.ts';

export interface RequestRoom extends Room {
  /** A bead retraces the open connection, or the answers. */
  readonly isPlaying?: boolean | undefined;
}

export interface PaintedRequest extends Painted {
  /** The pods at which a solid line ends. */
  readonly receivers: readonly string[];
  /** The ids of the parts that have a cross. */
  readonly crosses: readonly string[];
}

const WIDE_FROM = 800;
const MAX_CONNECTIONS = 4;
const BEAD_PX_PER_SECOND = 220;

/** Without a place, the deciding connection is open. */
export function paintRequest(path: RequestPath, wanted: PathPlace | undefined, room: RequestRoom): PaintedRequest {
  return withAssumedFoot(room, assumedPathWords(path), (above) => paintPath(path, wanted, above));
}

function paintPath(path: RequestPath, wanted: PathPlace | undefined, room: RequestRoom): PaintedRequest {
  const place = wanted !== undefined && wanted.call in path.calls ? wanted : decidingPlace(path);
  const call = connectionsOf(path)[place.call];
  const lines = requestLines(path);
  const failedAt = path.failure?.call === place.call ? path.failure.station : undefined;
  if (
    call?.lookup !== undefined &&
    (place.station === 'lookup' || (failedAt ? failedAt === 'lookup' : isOnlyLookup(call)))
  ) {
    const canvas = new Canvas(room, { width: 620, height: 420 });
    canvas.pen.raw(tileGradients(HUES, TILE_PREFIX));
    const { height, way } = paintLookup(canvas, path, call, call.lookup);
    if (room.isPlaying) paintBead(canvas, way);
    return {
      ...canvas.finish({ lines, height: Math.max(height, canvas.height) }),
      receivers: [],
      crosses: failedAt === 'lookup' ? ['tries'] : [],
    };
  }
  const { canvas, plan } = fittingPlan(path, place, room);
  const blocks = plan.rows.flatMap((row) => row.blocks.flat());
  canvas.pen.raw(tileGradients(HUES, TILE_PREFIX));
  paintLaneFrames(canvas, plan);
  paintHead(canvas, path, plan.head);
  const [wayThere, wayBack] = [paintWires(canvas, plan), paintMargin(canvas, plan)];
  if (room.isPlaying) paintBead(canvas, place.station === 'answer' ? wayBack : wayThere);
  paintLaneTitles(canvas, plan);
  for (const block of blocks) paintBlock(canvas, block);
  const arrivals = plan.rows.filter(
    (row) => row.kind === 'server' && row.isReached && row.call.assumedFrom === undefined,
  );
  return {
    ...canvas.finish({ lines, height: Math.max(plan.needs.height, canvas.height) }),
    receivers: arrivals.flatMap((row) => passedBlock(row)?.block.pod ?? []),
    crosses: [...plan.head.blocks, ...blocks].flatMap(({ block }) =>
      block.top?.isCross || block.id === 'elsewhere' ? [block.id] : [],
    ),
  };
}

/** A drill shows only what the client itself has seen. */
export function paintClientOnly(path: RequestPath, room: Room): PaintedRequest {
  const canvas = new Canvas(room);
  const head = headAbove(canvas, path, [], { isLow: false });
  paintHead(canvas, path, head);
  canvas.text('The path stays hidden until the drill ends.', canvas.width / 2, head.bottom + 40, canvas.width, {
    ...MUTED,
    size: 13,
    anchor: 'middle',
  });
  return { ...canvas.finish(), receivers: [], crosses: [] };
}

/** A form that has room to spare is magnified. If none fits, the smallest scrolls. */
function fittingPlan(
  path: RequestPath,
  place: PathPlace,
  room: Room,
): { readonly canvas: Canvas; readonly plan: Plan } {
  const plain = new Canvas(room);
  const fits = ({ needs }: Plan, { width, height }: Canvas): boolean => needs.width <= width && needs.height <= height;
  const isWide = room.width >= WIDE_FROM;
  const { larger, smallest } = framingsOf({ path, place, isWide });
  for (const framing of [...larger, smallest]) {
    const plan = planOf(plain, framing);
    if (!fits(plan, plain)) continue;
    const canvas = new Canvas(room, {
      width: Math.max(isWide ? 900 : 560, plan.needs.width + 60),
      height: Math.max(340, plan.needs.height + 40),
    });
    const magnified = canvas.width === plain.width ? plan : planOf(canvas, framing);
    return fits(magnified, canvas) ? { canvas, plan: magnified } : { canvas: plain, plan };
  }
  const plan = planOf(plain, smallest);
  return {
    canvas: plain,
    plan: plan.needs.width <= plain.width ? plan : planOf(plain, { ...smallest, isWide: false }),
  };
}

/** The fullest first. Later connections go before earlier ones become chips. */
function framingsOf(base: Pick<Framing, 'path' | 'place' | 'isWide'>): {
  readonly larger: readonly Framing[];
  readonly smallest: Framing;
} {
  const chain = chainThrough(base.path, base.place.call);
  const open = chain.findIndex(({ number }) => number === base.place.call);
  const framing = (count: number, density: Framing['density']): Framing => {
    const first = Math.max(0, open + 1 - count);
    return { ...base, density, earlier: chain.slice(0, first), shown: chain.slice(first, first + count) };
  };
  const counts = chain
    .slice(0, MAX_CONNECTIONS)
    .map((_, index) => index + 1)
    .toReversed();
  return {
    larger: counts.flatMap((count) => [framing(count, 'full'), framing(count, 'tight')]),
    smallest: framing(1, 'least'),
  };
}

/** The view's styles hide it if the user prefers reduced motion. */
function paintBead({ pen }: Canvas, way: Path): void {
  if (way.length < 2) return;
  const seconds = short(Math.min(2.4, Math.max(1.2, lengthOf(way) / BEAD_PX_PER_SECOND)));
  const motion = `<animateMotion dur="${seconds}s" repeatCount="indefinite" path="${rounded(way, 9)}"/>`;
  pen.raw(`<circle class="kl-packet kf-strong ks-paper" r="5" stroke-width="2">${motion}</circle>`);
}
