// A fresh arrangement: tries spacings and foldings, and takes the most detailed one that fits.
import type { LayoutWish, Measure } from '../../layout-types.ts';
import { cheapest, listsBy, most } from '../lists.ts';
import type { Shown } from '../shown.ts';
import { type Block, blockOf, type Seat } from './blocks.ts';
import { formOf, isData, type Sizing, sizingOf } from './card-forms.ts';
import { columnsOf } from './columns.ts';
import { frameAround } from './frames.ts';
import { widthsOf } from './group-shape.ts';
import { flowsOf, type Group } from './groups.ts';
import { besideNeighbours } from './neighbours.ts';
import { pack } from './pack.ts';
import { type Folding, standsOf } from './ranks.ts';
import { isBeginning, serviceRoomOf } from './reserves.ts';
import type { Columns } from './slots.ts';
import { loosened, NAMES, reducedScalesOf, SPACINGS, type Spacing } from './spacings.ts';

export interface Arrangement {
  readonly spacing: Spacing;
  readonly seats: readonly Seat[];
}

interface Trial {
  readonly spacing: Spacing;
  readonly plan: Plan;
  readonly block: Block;
  /** The share of the room that it needs. It fits if neither is above 1. */
  readonly across: number;
  readonly down: number;
  readonly oddness: number;
}

interface Plan {
  readonly folding: Folding;
  readonly oddness: number;
  readonly flows: readonly Columns[];
}

/** With more cards, only one folding is tried. */
const MAX_CARDS_TO_COMPARE = 120;
/** The share of its width that the average card may lose. It may lose more where the only other choice is to pan. */
const MAX_CUT = { usual: 0.12, tightest: 0.2 } as const;
/** In such a panel, calls may also run downwards. */
const UPRIGHT = { mostWidth: 720, leastHeight: 300 } as const;

/** `looseness` widens all gaps by that many steps. */
export function arrange(shown: Shown, wish: LayoutWish, looseness: number): Arrangement {
  const plans = plansOf(shown, wish);
  const measure = remembering(wish.measure);
  const sizingFor = (spacing: Spacing): Sizing => sizingOf(shown, loosened(spacing, looseness), measure);
  const plansFor = ({ level }: Spacing): Plan[] =>
    plans.filter(
      ({ folding }, index) => level !== 'labels' || index === 0 || (folding.hangs === 'none' && !folding.stacksEntry),
    );
  const trials = (spacing: Spacing, room = wish, own = plansFor(spacing)): Trial[] => {
    const sizing = sizingFor(spacing);
    return own.flatMap((plan) => trialsOf(plan, sizing, room));
  };
  const fits = (trial: Trial): boolean => trial.across <= 1 && trial.down <= 1;
  const firstFitting = (level: readonly Spacing[], room: LayoutWish): Trial | undefined => {
    const possible = level.filter((spacing) => mayFit(sizingFor(spacing), room));
    // A plan that does not fit with the tightest spacing fits with none.
    const tightest = possible.slice(-1).flatMap((spacing) => trials(spacing, room));
    const hopeful = [...new Set(tightest.filter(fits).map((trial) => trial.plan))];
    for (const spacing of possible) {
      const fitting = trials(spacing, room, hopeful).filter(fits);
      const best = cheapest(
        fitting,
        (trial) => Math.max(trial.across, trial.down, 0.6) + trial.oddness + trial.down / 20,
      );
      if (best) return best;
    }
    return undefined;
  };
  const spacings = SPACINGS.filter((spacing) => wish.level === 'fit' || spacing.level === wish.level);
  for (const level of listsBy(spacings, (spacing) => spacing.level).values()) {
    const best = firstFitting(level, wish);
    if (best) return { spacing: best.spacing, seats: best.block.seatsAt(0, 0) };
  }
  const reducible = spacings.filter((spacing) => reducedScalesOf(spacing, wish).length > 0);
  // Whole names are worth more than larger letters.
  for (const level of listsBy(reducible, (spacing) => String(spacing.cutsNames)).values()) {
    for (const scale of reducedScalesOf(NAMES, wish)) {
      const best = firstFitting(level, { ...wish, width: wish.width / scale, height: wish.height / scale });
      if (best) return { spacing: best.spacing, seats: best.block.seatsAt(0, 0) };
    }
  }
  // Panning down is easier than panning sideways, so a narrower spacing may win.
  const panning =
    wish.level === 'fit' || wish.level === 'names' ? [NAMES, ...spacings.slice(-5, -2)] : spacings.slice(0, 2);
  const candidates = panning
    .slice(0, shown.cards.length > MAX_CARDS_TO_COMPARE ? 1 : undefined)
    .flatMap((spacing, index) => trials(spacing).map((trial) => ({ ...trial, oddness: trial.oddness + 0.12 * index })));
  const overflow = ({ across, down, oddness }: Trial): number =>
    (across > 1 ? 0.5 + across : 1) * Math.max(1, down) * (1 + oddness) + Math.max(across, down) / 4;
  const best = cheapest(candidates, overflow);
  return { spacing: best?.spacing ?? NAMES, seats: best?.block.seatsAt(0, 0) ?? [] };
}

function remembering(measure: Measure): Measure {
  const widths = {
    regular: new Map<string, number>(),
    strong: new Map<string, number>(),
    mono: new Map<string, number>(),
  };
  return (text, size, face) => {
    const width = widths[face].get(text) ?? measure(text, 12, face);
    widths[face].set(text, width);
    return (width * size) / 12;
  };
}

/** The cards must have room, and most names must stay readable. */
function mayFit(sizing: Sizing, wish: LayoutWish): boolean {
  const unlimited = sizingOf(sizing.shown, { ...sizing.spacing, widest: 320 }, sizing.measure);
  let [free, named, cut] = [wish.width * wish.height, 0, 0];
  for (const card of sizing.shown.cards) {
    const { width, height, form } = formOf(card, sizing);
    free -= 1.3 * width * height;
    if (free < 0) return false;
    if (form === 'small-pill') continue;
    named++;
    cut += 1 - width / formOf(card, unlimited).width;
  }
  return cut <= named * (sizing.spacing.cutsNames ? MAX_CUT.tightest : MAX_CUT.usual);
}

function plansOf(shown: Shown, wish: LayoutWish): Plan[] {
  const flows = inReadingOrder(flowsOf(shown), shown);
  const rows = Math.max(4, Math.floor(wish.height / 40));
  if (shown.cards.length > MAX_CARDS_TO_COMPARE) {
    const folding = { stacksEntry: false, hangs: 'last', mostRows: Math.max(rows, 24) } as const;
    const used = wish.level === 'labels' ? { ...folding, hangs: 'none' as const } : folding;
    return [
      {
        folding: used,
        oddness: 0,
        flows: besideNeighbours(flows, shown).map((flow) => columnsOf(standsOf(flow, used))),
      },
    ];
  }
  const plans = new Map<string, Plan>();
  const add = (folding: Folding, extra: number): void => {
    const stands = flows.map((flow) => standsOf(flow, folding));
    const oddness =
      (folding.stacksEntry ? 0.15 : 0) + { none: 0, last: 0.12, all: 0.2, twice: 0.35 }[folding.hangs] + extra;
    const key = stands
      .flatMap((own) => [...own.values()].map(({ group, rank, tier }) => `${group.heads[0]?.key} ${rank} ${tier}`))
      .join();
    if (!plans.has(key)) plans.set(key, { folding, oddness, flows: stands.map(columnsOf) });
  };
  for (const mostRows of [Infinity, rows, Math.ceil(rows * 0.6)]) {
    for (const hangs of ['none', 'last', 'all', 'twice'] as const) {
      for (const stacksEntry of [false, true]) add({ stacksEntry, hangs, mostRows }, mostRows < Infinity ? 0.3 : 0);
    }
  }
  if (wish.width <= UPRIGHT.mostWidth && wish.height >= UPRIGHT.leastHeight) {
    add({ stacksEntry: false, hangs: 'none', mostRows: Infinity, stacks: 'all' }, 0.4);
    for (const hangs of ['last', 'none'] as const)
      add({ stacksEntry: true, hangs, mostRows: Infinity, stacks: 'callers' }, hangs === 'none' ? 0.6 : 0.3);
  }
  return [...plans.values()];
}

/** Outside comes first, then what it reaches, large flows before small ones. Unused data comes last. */
function inReadingOrder(flows: readonly Group[][], shown: Shown): Group[][] {
  const reached = new Set(shown.cards.filter((card) => card.role === 'outside').map((card) => card.key));
  for (const key of reached) for (const line of shown.from(key)) reached.add(line.to);
  const distance = new Map([...reached].map((key, index) => [key, index]));
  const hasCalls = flows.some((flow) => flow.length > 1);
  const weighed = flows.map((flow) => {
    const head = flow[0]?.heads[0];
    const nearest = flow.reduce(
      (least, group) => Math.min(least, distance.get(group.heads[0]?.key ?? '') ?? Infinity),
      1e6,
    );
    // A pod that will call something stands at the left of it.
    const isClient = !hasCalls && head?.kind === 'Pod' && flow[0]?.services.length === 0;
    const kind = isClient ? -1 : head && isData(head, shown) ? 2 : head?.role === 'workload' || flow.length > 1 ? 0 : 1;
    const rows = most(flow, (group) => 2 * group.heads.length + [...group.data.values()].flat().length);
    return { flow, nearest, kind, rows };
  });
  weighed.sort((a, b) => a.nearest - b.nearest || b.flow.length - a.flow.length || a.kind - b.kind || b.rows - a.rows);
  return weighed.map(({ flow }) => flow);
}

/** One trial for each width at which the blocks are packed. */
function trialsOf(plan: Plan, sizing: Sizing, wish: LayoutWish): Trial[] {
  const { spacing } = sizing;
  const room = {
    width: Math.max(1, wish.width - 2 * spacing.margin),
    height: Math.max(1, wish.height - 2 * spacing.margin),
  };
  const zones = listsBy(plan.flows, (columns) => columns[0]?.find((slot) => slot.stand)?.stand?.group.zone ?? '');
  const blocks = [...zones].map(([zone, flows]) => ({
    zone,
    blocks: blocksOf(flows, sizing, zones.size > 1 ? 0 : room.height),
  }));
  const all = blocks.flatMap((each) => each.blocks);
  const loose = Math.min(
    3,
    Math.floor(most(plan.flows, (flow) => most(flow.flat(), (slot) => slot.stand?.group.loose.length ?? 0))),
  );
  const gap = { x: spacing.columnGap + spacing.track * (1 + loose), y: Math.round(1.5 * spacing.rowGap) + 4 * loose };
  const area = all.reduce((sum, block) => sum + (block.width + gap.x) * (block.height + gap.y), 0);
  const shapely = Math.sqrt((area * room.width) / room.height);
  const widths =
    all.length === 1
      ? [0]
      : all.length > 60
        ? [room.width, shapely]
        : [room.width, room.width * 0.8, room.width * 0.6, shapely * 1.1];
  return widths.map((width) => {
    const outer = blocks.flatMap(({ zone, blocks: inner }) =>
      zone === '' ? inner : [framed(zone, pack(inner, width - 28, gap), sizing)],
    );
    const whole = pack(
      outer,
      width,
      zones.size > 1 ? { x: Math.max(22, spacing.columnGap), y: Math.max(8, spacing.rowGap) } : gap,
    );
    return {
      spacing,
      plan,
      block: whole,
      across: whole.width / room.width,
      down: whole.height / room.height,
      oddness: plan.oddness,
    };
  });
}

/** Unconnected workloads of similar width get the same width, so that they form a grid. */
function blocksOf(flows: readonly Columns[], sizing: Sizing, room: number): Block[] {
  const loneOf = (columns: Columns) =>
    columns.length === 1 && columns[0]?.length === 1 ? columns[0][0]?.stand : undefined;
  const served = flows.filter((columns) => loneOf(columns)?.group.services.length);
  const isMostlyServed = sizing.spacing.service === 'small-pill' || served.length >= 3;
  const kindOf = (columns: Columns): string => {
    const stand = loneOf(columns);
    const head = stand?.group.heads[0];
    if (!stand || !head || stand.hangers) return '';
    return head.role === 'workload'
      ? `${head.kind === 'Pod'} ${isMostlyServed || stand.group.services.length > 0}`
      : head.role;
  };
  const shared = new Map(
    [...listsBy(flows, kindOf)].map(([kind, same]) => [
      kind,
      widthsOf(
        same.flatMap((each) => loneOf(each) ?? []),
        sizing,
      ),
    ]),
  );
  const isLeavingRoom = isBeginning(sizing.shown) && sizing.shown.cards.some((card) => card.kind === 'Pod');
  return flows.map((columns) => {
    const widths = kindOf(columns) === '' ? undefined : shared.get(kindOf(columns));
    const head = loneOf(columns)?.group.heads[0];
    const awaitsService = isLeavingRoom && widths?.service === 0 && head?.role === 'workload' && head.kind !== 'Pod';
    return blockOf(columns, sizing, {
      room,
      widths: awaitsService ? { ...widths, gap: serviceRoomOf(sizing.spacing) } : widths,
    });
  });
}

function framed(zone: string, block: Block, sizing: Sizing): Block {
  const frame = frameAround(zone, { x: 0, y: 0, width: block.width, height: block.height }, sizing);
  const seatsAt = (x: number, y: number): Seat[] => block.seatsAt(x - frame.x, y - frame.y);
  return { seatsAt, width: frame.width, height: frame.height, axis: block.axis > 0 ? block.axis - frame.y : 0 };
}
