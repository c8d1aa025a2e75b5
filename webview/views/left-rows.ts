// Chooses the rows of the left column: the processes, four controllers or guests, and a row for the other controllers.
import type { ComponentRow } from '../../lab-cluster/index.ts';
import type { Font } from '../layout/font.ts';
import { hasCloud } from '../store/entry-place.ts';
import { actingRow, instancesOf } from '../store/instances.ts';
import { controllerTitle, isGuest, type PlaceKind, placeOf } from '../store/places.ts';
import type { TraceModel } from '../store/trace-model.ts';
import { watchWord } from '../store/format.ts';

export interface LeftRow {
  readonly key: string;
  readonly label: string;
  readonly kind: PlaceKind;
  /** A controller inside the controller manager. Its row is indented and has no icon. */
  readonly sub: boolean;
  /** Lines to the API server: `r` for requests, `w` for the watch. Empty for a row that is no client. */
  readonly strands: '' | 'r' | 'w' | 'rw';
  /** The resources that it watches, as the picture names them. */
  readonly watches: string;
  readonly up: boolean;
}

export const moreKey = 'more';
/** Guests take the rows of controllers. */
const sharedRows = 4;
const maxGuests = 3;
const usual = ['deployment-controller', 'replicaset-controller', 'endpointslice-controller', 'node-lifecycle-controller'];
/** The most rows that the controller manager can have. */
export const fullColumn: readonly string[] = [...usual, moreKey];

/** `acting`: the places of the current step. */
export function leftRows(
  components: readonly ComponentRow[],
  trace: TraceModel | undefined,
  acting: readonly string[],
  width: number,
  font: Font,
): readonly LeftRow[] {
  // Width of the indent, the icon and the spaces.
  const room = width - 40;
  const fitting = (...labels: readonly string[]) => labels.find((label) => font.width(label, 12) <= room) ?? labels.at(-1) ?? '';
  const manager = actingRow(components, 'kube-controller-manager');
  const controllers = manager?.controllers ?? [];
  const guests = chooseGuests(trace, acting);
  const shown = chooseControllers(
    controllers.map((controller) => controller.name),
    trace,
    sharedRows - guests.length,
  );
  // The marks of several instances take the room of the longer name.
  const managerLabel =
    instancesOf(components, 'kube-controller-manager').length > 0 ? 'Controllers' : fitting('Controller manager', 'Controllers');
  const rows: LeftRow[] = [
    { key: 'kubectl', label: 'You', kind: 'client', sub: false, strands: 'r', watches: '', up: true },
    processRow(components, 'kube-scheduler', 'Scheduler', 'rw'),
    { ...processRow(components, 'kube-controller-manager', managerLabel, ''), watches: '' },
  ];
  for (const name of shown) {
    const watches = controllers.find((controller) => controller.name === name)?.watches ?? [];
    rows.push({
      key: name,
      label: controllerTitle(name),
      kind: 'controller',
      sub: true,
      strands: 'rw',
      watches: words(watches),
      up: manager?.up ?? true,
    });
  }
  const rest = controllers.length - shown.length;
  if (rest > 0) {
    rows.push({
      key: moreKey,
      label: `${rest} more`,
      kind: 'controller',
      sub: true,
      strands: '',
      watches: '',
      up: manager?.up ?? true,
    });
  }
  for (const key of guests) {
    const { kind, lane } = placeOf(key);
    rows.push({ key, label: lane, kind, sub: false, strands: kind === 'webhook' ? 'r' : 'rw', watches: '', up: true });
  }
  if (hasCloud(components))
    rows.push(processRow(components, 'cloud-controller-manager', fitting('Cloud controller mgr', 'Cloud controller', 'Cloud ctrl'), 'rw'));
  return rows;
}

function processRow(components: readonly ComponentRow[], name: string, label: string, strands: LeftRow['strands']): LeftRow {
  const row = actingRow(components, name);
  const watches = row?.watches.length ? row.watches : (row?.controllers.flatMap((controller) => controller.watches) ?? []);
  const first = preferred[name] ?? [];
  const ordered = [...first.filter((plural) => watches.includes(plural)), ...watches.filter((plural) => !first.includes(plural))];
  return { key: name, label, kind: placeOf(name).kind, sub: false, strands, watches: words(ordered), up: row?.up ?? true };
}

/** The most important resources that each process watches. */
const preferred: Readonly<Record<string, readonly string[]>> = {
  'kube-scheduler': ['pods', 'nodes'],
  'cloud-controller-manager': ['services', 'nodes'],
};

/** At most two names, because the API server has little room for texts. */
function words(plurals: readonly string[]): string {
  const [first, second] = [...new Set(plurals)].map(watchWord);
  if (first === undefined) {
    return '';
  }
  return second !== undefined && first.length + second.length <= 14 ? `${first}, ${second}` : first;
}

/** The first webhooks and operators of the request. A later one takes the last row during its own step. */
function chooseGuests(trace: TraceModel | undefined, acting: readonly string[]): readonly string[] {
  const first = [...new Set(trace?.steps.flatMap(({ places }) => places.filter(isGuest)))].slice(0, maxGuests);
  const current = acting.find(isGuest);
  return current === undefined || first.includes(current) ? first : [...first.slice(0, maxGuests - 1), current];
}

/** Controllers that take part in the request are shown first. Their order on screen is always the same, so that rows do not move. */
function chooseControllers(all: readonly string[], trace: TraceModel | undefined, room: number): readonly string[] {
  const chosen = new Set<string>();
  const wishes = [...(trace?.steps.flatMap((step) => step.places) ?? []), ...usual, ...all];
  for (const name of wishes) {
    if (chosen.size < room && (all.includes(name) || (all.length === 0 && usual.includes(name)))) {
      chosen.add(name);
    }
  }
  const order = [...usual, ...all.filter((name) => !usual.includes(name))];
  return order.filter((name) => chosen.has(name));
}
