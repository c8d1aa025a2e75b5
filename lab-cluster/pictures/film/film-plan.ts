// Places the rows and columns of a film. As in the request picture, each node is a lane, and each Service a band across
// all of them.
import type { Box, Point } from '../layout-types.ts';
import { boxAt, type Path } from '../paint/geometry.ts';
import type { FilmAct, FilmRequest, PodMoment } from './film-types.ts';

export interface FilmPlan {
  readonly width: number;
  readonly height: number;
  /** `cards` names each pod. `tiles` has room only for its tile and its state. */
  readonly form: 'cards' | 'tiles';
  readonly customers: Box;
  /** Requests turn towards the first Service here. */
  readonly gate: Point;
  readonly lanes: ReadonlyMap<string, Box>;
  readonly columns: ReadonlyMap<string, Column>;
  readonly seatHeight: number;
  /** The seats of one row of a cell. */
  readonly seatsAcross: number;
  /** Whether a lane has a column for its name. */
  readonly hasLabelRoom: boolean;
  /** The room above a lane's pods. */
  readonly laneHead: number;
  /** Where the claims and the legend begin. Undefined if they have no room. */
  readonly footY: number | undefined;
}

export interface Column {
  readonly box: Box;
  readonly bandX: number;
  readonly bandWidth: number;
}

const SIZES = {
  cards: { gutter: 156, label: 74, head: 72, column: 232, band: 88, seat: { least: 38, most: 52 } },
  tiles: { gutter: 26, label: 56, head: 58, column: 96, band: 18, seat: { least: 26, most: 36 } },
} as const;
const MAX_COLUMN = 320;
const MAX_LANE = 150;
const MARGIN = 10;
const LANE_GAP = 5;
const FOOT = 54;
const TILE_SEAT = 28;
/** In a narrow window, a lane's name stands above its pods. Beside them, it needs this much room to spare. */
const NARROW_SPARE = 60;
const LANE_HEAD = 15;
export const ENTRANCE_HEIGHT = 60;

/** `acts` are all of the film's, so that the rows keep their places from act to act. */
export function planFilm(
  act: FilmAct,
  acts: readonly FilmAct[],
  room: { readonly width: number; readonly height: number },
): FilmPlan {
  const count = Math.max(1, act.workloads.length);
  const form =
    room.width >= SIZES.cards.gutter + SIZES.cards.label + count * SIZES.cards.column + 2 * MARGIN ? 'cards' : 'tiles';
  const { gutter, label: labelWidth, head, column, band, seat } = SIZES[form];
  const hasLabelRoom =
    room.width >= gutter + labelWidth + count * column + 2 * MARGIN + NARROW_SPARE || form === 'cards';
  const [label, laneHead] = hasLabelRoom ? [labelWidth, 0] : [0, LANE_HEAD];
  const left = gutter + label + 4;
  const pitch = Math.min(MAX_COLUMN, Math.max(column, (room.width - left - 2 * MARGIN) / count));
  const width = Math.max(room.width, left + count * pitch + 2 * MARGIN);
  const shift = Math.max(0, (width - left - count * pitch - 2 * MARGIN) / 2);

  const moments = acts.flatMap(({ pods }) => pods.flatMap(({ states }) => states));
  const names = [...act.nodes.map(({ name }) => name), ...(moments.some(({ node }) => node === '') ? [''] : [])];
  const seats = Math.max(2, ...moments.map((moment) => moment.seat + 1));
  const heightWith = (rows: number): number =>
    head + MARGIN + names.length * (rows * seat.least + laneHead + 6 + LANE_GAP);
  const isLow = form === 'tiles' && heightWith(seats) > room.height;
  const seatsAcross = isLow ? Math.max(1, Math.min(seats, Math.floor((pitch - band - 8) / TILE_SEAT))) : 1;
  const rows = Math.ceil(seats / seatsAcross);
  const foot = form === 'cards' && heightWith(rows) + FOOT <= room.height ? FOOT : 0;
  const height = Math.max(room.height, heightWith(rows));
  const lanePitch = Math.min(
    Math.max(MAX_LANE, rows * seat.most + 20),
    (height - head - MARGIN - foot) / Math.max(1, names.length),
  );
  const top = head + Math.max(0, (height - head - MARGIN - foot - lanePitch * names.length) / 2);
  const bottom = top + lanePitch * names.length;

  const laneWidth = left - gutter + count * pitch + MARGIN;
  const lanes = names.map(
    (name, row) => [name, boxAt(shift + gutter, top + row * lanePitch, laneWidth, lanePitch - LANE_GAP)] as const,
  );
  const columns = act.workloads.map(({ name }, index) => {
    const x = shift + left + index * pitch;
    const box = boxAt(x + band, top - head + 14, pitch - band, bottom - top + head - 11);
    return [name, { box, bandX: x + band / 2, bandWidth: band }] as const;
  });
  const customers = form === 'cards' ? boxAt(shift + 24, top - head + 22, 112, 30) : boxAt(shift + 4, top - 32, 20, 20);
  return {
    width,
    height,
    form,
    customers,
    gate: { x: customers.x + customers.width / 2, y: (top + bottom - LANE_GAP + laneHead) / 2 },
    lanes: new Map(lanes),
    columns: new Map(columns),
    seatHeight: Math.min(seat.most, (lanePitch - LANE_GAP - laneHead - 6) / rows),
    seatsAcross,
    hasLabelRoom,
    laneHead:
      laneHead +
      (lanePitch - LANE_GAP - laneHead - rows * Math.min(seat.most, (lanePitch - LANE_GAP - laneHead - 6) / rows)) / 2,
    footY: foot === 0 ? undefined : bottom + 12,
  };
}

export function seatOf(
  plan: FilmPlan,
  workload: string,
  { node, seat }: Pick<PodMoment, 'node' | 'seat'>,
): Box | undefined {
  const [lane, column] = [plan.lanes.get(node), plan.columns.get(workload)];
  if (lane === undefined || column === undefined) return undefined;
  const { seatsAcross, seatHeight, laneHead, form } = plan;
  const inset = form === 'cards' ? 7 : 4;
  const width = (column.box.width - 2 * inset) / seatsAcross;
  const y = lane.y + laneHead + Math.floor(seat / seatsAcross) * seatHeight;
  return boxAt(column.box.x + inset + (seat % seatsAcross) * width, y + 2, width, seatHeight - 4);
}

/** The way of a request's dot, from the customers to where it ended. */
export function routeOf(plan: FilmPlan, act: FilmAct, { way, missed, endUs }: FilmRequest): Path {
  const { gate, customers, columns } = plan;
  const route: Point[] = [{ x: gate.x, y: customers.y + customers.height }, gate];
  const isStoppedAtOnce =
    way.length === 0 && missed === undefined && act.entrance !== undefined && plan.form === 'cards';
  if (isStoppedAtOnce) return route.with(1, { x: gate.x, y: gate.y - ENTRANCE_HEIGHT / 2 - 6 });
  const enterBand = (workload: string): number => {
    const x = columns.get(workload)?.bandX ?? gate.x;
    route.push({ x, y: route.at(-1)?.y ?? gate.y });
    return x;
  };
  for (const { pod, workload } of way) {
    const states = act.pods.findLast(
      ({ name, states: [first] }) => name === pod && (first?.atUs ?? 0) <= endUs,
    )?.states;
    const moment = states?.at(-1);
    const seat = moment && seatOf(plan, workload, moment);
    // The rules of a node can still lead to a pod that was gone before the act began.
    const x = enterBand(workload);
    if (seat === undefined) return route;
    const y = seat.y + seat.height / 2;
    route.push({ x, y }, { x: seat.x, y });
  }
  if (missed !== undefined) enterBand(missed);
  return route;
}
