// The data flow of a component in words: what it watches, what it writes, and which components see those writes.
import type { FlowRow } from '../../lab-cluster/index.ts';
import type { HostLink } from './host-link.ts';
import type { Picture } from './picture.ts';
import { placeOf } from './places.ts';
import type { ViewData } from './view-data.ts';

export interface FlowLine {
  readonly title: string;
  readonly items: readonly string[];
}

const manager = 'kube-controller-manager';
/** Most components write these, and they start no work. */
const routine = /^(events|leases)$/;
const freshMs = 2000;

/** Returns a function that asks the cluster for the writes of all components, unless it has just done so. */
export function createFlowLoader(host: HostLink, take: (flows: readonly FlowRow[]) => void): () => void {
  let askedMs = Number.NEGATIVE_INFINITY;
  return () => {
    if (performance.now() - askedMs < freshMs) return;
    askedMs = performance.now();
    // The cluster may have stopped. Its next state says so.
    host.call('flows', null).then(take, () => undefined);
  };
}

/** Empty for a part of the picture that is no component. */
export function flowOf(
  { picture, flows }: Pick<ViewData, 'picture' | 'flows'>,
  component: string,
): readonly FlowLine[] {
  const { key, kind } = placeOf(component);
  if (kind === 'etcd') {
    return [{ title: 'Stores', items: ['every object, only for the API server'] }];
  }
  if (kind === 'apiserver') {
    const senders = flows.filter((row) => placeOf(row.component).kind !== 'runtime' && row.resource !== 'packet rules');
    return lines([
      [
        'Takes writes from',
        senders.map((row) => titleOf(row.component)).filter((title) => title !== titleOf(component)),
      ],
      ['Writes', ['every object, to etcd']],
      ['Sends changes to', watchers(picture).map(({ name }) => titleOf(name))],
    ]);
  }
  const isOwn = (name: string) => {
    const place = placeOf(name);
    return place.key === key || (component === manager && place.kind === 'controller');
  };
  const watched = watchers(picture).flatMap(({ name, watches }) => (isOwn(name) ? watches : []));
  const own = flows.filter((row) => isOwn(row.component));
  const written = [
    ...own.filter(({ resource }) => !routine.test(resource)),
    ...own.filter(({ resource }) => routine.test(resource)),
  ];
  const changed = new Set(
    own.map(({ resource }) => resource.split('/')[0] ?? '').filter((plural) => !routine.test(plural)),
  );
  const readers = watchers(picture).filter(
    ({ name, watches }) => !isOwn(name) && watches.some((plural) => changed.has(plural)),
  );
  const isComponent = kind === 'client' || watched.length > 0 || picture.components.some(({ name }) => isOwn(name));
  return lines([
    ['Watches', watched],
    [
      kind === 'runtime' ? 'Manages' : 'Writes',
      written.length === 0 && isComponent ? ['nothing recently'] : writeTexts(written),
    ],
    ['Seen by', readers.map(({ name }) => titleOf(name))],
  ]);
}

/** The controllers of the manager share its watches, so they are listed in its place. */
function watchers({ components }: Picture): readonly { readonly name: string; readonly watches: readonly string[] }[] {
  const running = components.filter(({ up }) => up);
  const processes = running.filter(({ name, watches }) => watches.length > 0 && placeOf(name).kind !== 'manager');
  return [...processes, ...(running.find(({ controllers }) => controllers.length > 0)?.controllers ?? [])];
}

/** The agents of all nodes have one title. */
function titleOf(component: string): string {
  const { kind, title } = placeOf(component);
  return kind === 'client' ? 'You' : title.replace(/ on .*$/, '');
}

/** `pods (create, delete)` */
function writeTexts(rows: readonly FlowRow[]): readonly string[] {
  return rows.map(({ resource }) => {
    const verbs = new Set(rows.flatMap((row) => (row.resource === resource ? row.verbs : [])));
    return `${resource} (${[...verbs].sort().join(', ')})`;
  });
}

function lines(all: readonly (readonly [string, readonly string[]])[]): readonly FlowLine[] {
  return all.filter(([, items]) => items.length > 0).map(([title, items]) => ({ title, items: [...new Set(items)] }));
}
