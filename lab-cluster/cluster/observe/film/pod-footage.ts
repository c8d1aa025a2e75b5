// Reads from the store's history what pods and nodes did during a stretch of time.
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { judgedState } from '../../../explain/view-model/judged-state.ts';
import type { FilmNode, FilmPod, NodeState, PodMoment } from '../../../pictures/film/film-types.ts';
import { powerLog } from '../../faults/power-log.ts';
import type { StoreObserver } from '../observe-store.ts';

export interface Stretch {
  readonly namespace: string;
  readonly fromUs: number;
  readonly toUs: number;
}

export interface SeenPod {
  /** Its newest version. */
  readonly object: Pod;
  readonly changes: readonly Omit<PodMoment, 'seat'>[];
}

/** The name of the workload that the user wrote. */
export function workloadNameOf(pod: Pod): string {
  const owner = controllerOf(pod);
  if (owner === undefined) return pod.metadata.name;
  const suffix = `-${pod.metadata.labels?.['pod-template-hash']}`;
  return owner.name.endsWith(suffix) ? owner.name.slice(0, -suffix.length) : owner.name;
}

/** The pods that keep running. A Job's pods serve no requests. */
export function seenPods(store: StoreObserver, stretch: Stretch): readonly SeenPod[] {
  const lives = new Map<string | undefined, { object: Pod; changes: SeenPod['changes'][number][] }>();
  for (const versions of store.versionsIn(
    'pods',
    stretch.namespace,
    stretch.toUs,
    (pod) => (pod as Pod).spec.restartPolicy === 'Always',
  )) {
    let life: ReturnType<typeof lives.get>;
    for (const { value, timeUs: atUs } of versions) {
      const object = value as Pod | undefined;
      if (object === undefined) {
        life?.changes.push({ atUs, state: 'gone', node: life.object.spec.nodeName ?? '' });
        life = undefined;
        continue;
      }
      const [node, state] = [object.spec.nodeName ?? '', judgedState(object, undefined)];
      if (life === undefined && node === '' && state !== 'waiting') continue;
      life ??= { object, changes: [] };
      life.object = object;
      life.changes.push({ atUs, state, node });
      lives.set(object.metadata.uid, life);
    }
  }
  return [...lives.values()]
    .map(({ object, changes }) => ({
      object,
      changes: within(changes, stretch, ({ state, node }) => `${state} ${node}`),
    }))
    .filter(({ changes: [first] }) => first !== undefined && first.state !== 'gone');
}

/** Gives each pod the first seat that is free on its node. `seats` remembers them from one stretch to the next. */
export function seatedPods(pods: readonly SeenPod[], seats: Map<string, number>): readonly FilmPod[] {
  const stays = pods.flatMap(({ object, changes }) =>
    [...new Set(changes.map(({ node }) => node))].map((node) => {
      const first = changes.findIndex((change) => change.node === node);
      const fromUs = changes[first]?.atUs ?? 0;
      const toUs =
        changes.slice(first).find((change) => change.node !== node || change.state === 'gone')?.atUs ?? Infinity;
      return { key: `${object.metadata.uid} ${node}`, cell: `${workloadNameOf(object)} ${node}`, fromUs, toUs };
    }),
  );
  for (const { key, cell, fromUs, toUs } of stays.toSorted((a, b) => a.fromUs - b.fromUs)) {
    if (seats.has(key)) continue;
    const others = stays.filter((other) => other.cell === cell && other.fromUs < toUs && other.toUs > fromUs);
    const taken = new Set(others.map((other) => seats.get(other.key)));
    let seat = 0;
    while (taken.has(seat)) seat++;
    seats.set(key, seat);
  }
  return pods.map(({ object, changes }) => ({
    name: object.metadata.name,
    workload: workloadNameOf(object),
    version: /:([^/@]+)$/.exec(object.spec.containers[0]?.image?.split('@')[0] ?? '')?.[1] ?? 'latest',
    states: changes.map((change) => ({ ...change, seat: seats.get(`${object.metadata.uid} ${change.node}`) ?? 0 })),
  }));
}

export function nodeFootage(store: StoreObserver, machine: Machine, stretch: Stretch): FilmNode {
  const versions = store.versionsOf(`nodes/${machine.name}`);
  const power = powerLog(machine);
  const stateAt = (atUs: number): NodeState => {
    if (power.findLast((change) => change.atUs <= atUs)?.isOn === false) return 'off';
    const node = versions.findLast(({ timeUs }) => timeUs <= atUs)?.value;
    return valueAt(node, ['spec', 'unschedulable']) === true ? 'cordoned' : 'on';
  };
  const times = [...versions.map(({ timeUs }) => timeUs), ...power.map(({ atUs }) => atUs)].filter(
    (atUs) => atUs > stretch.fromUs,
  );
  const changes = [stretch.fromUs, ...times.sort((a, b) => a - b)].map((atUs) => ({ atUs, state: stateAt(atUs) }));
  return { name: machine.name, states: within(changes, stretch, ({ state }) => state) };
}

/** The state at the beginning, and each later change that differs from the one before it. */
function within<Change extends { readonly atUs: number }>(
  changes: readonly Change[],
  { fromUs, toUs }: Stretch,
  keyOf: (change: Change) => string,
): readonly Change[] {
  const first = changes.findLast(({ atUs }) => atUs <= fromUs);
  const all = [
    ...(first ? [{ ...first, atUs: fromUs }] : []),
    ...changes.filter(({ atUs }) => atUs > fromUs && atUs <= toUs),
  ];
  return all.filter((change, index) => index === 0 || keyOf(change) !== keyOf(all[index - 1] ?? change));
}
