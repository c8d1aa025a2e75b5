// Decides which nodes stand in the row, and which of them get the open places of the floor plan.
import type { FlowStep, PartKind } from '../flow-types.ts';
import type { ArchitectureScene, ShownMachine } from './architecture-types.ts';
import { type FloorPlan, floorPlan } from './floor-plan.ts';

export interface Seating {
  readonly plan: FloorPlan;
  /** One for each of `plan.nodes`. */
  readonly open: readonly ShownMachine[];
  /** One for each of `plan.cells`. */
  readonly folded: readonly ShownMachine[];
}

/** So many nodes are open at every size. */
const FEW_NODES = 3;

export function isOnNode(part: PartKind): boolean {
  return part === 'kubelet' || part === 'runtime' || part === 'proxy' || part === 'pod';
}

/** Whether the key is the machine's Node, or one of its pods or processes. */
export function holds({ name, kubelet, runtime, proxy, pods }: ShownMachine, key: string | undefined): boolean {
  return (
    Boolean(key) && (key === `nodes/${name}` || [kubelet, runtime, proxy, ...pods].some((each) => each.key === key))
  );
}

export function isFailing({ tone, pods }: ShownMachine): boolean {
  return tone === 'bad' || pods.some(({ tile, isLost, isHidden }) => !isHidden && (isLost || tile.state === 'failing'));
}

/** `openNodes` are those that the step's subject is about. */
export function seat(
  scene: ArchitectureScene,
  current: FlowStep | undefined,
  openNodes: readonly string[] = [],
): Seating {
  const { cluster, selected, flow } = scene;
  const steps = current ? (flow?.steps ?? []) : [];
  const leading = (step: FlowStep): readonly string[] => {
    const [{ part, machine }] = step.actors;
    // All kube-proxies write the same rules, so any open one shows that step.
    const isEverywhere = part === 'proxy' && flow?.kind === 'action' && step.actors.length > 1;
    return machine !== undefined && isOnNode(part) && !isEverywhere ? [machine] : [];
  };
  const chosen = (step: FlowStep): readonly string[] =>
    step.scores?.flatMap(({ node, isChosen }) => (isChosen ? [node] : [])) ?? [];
  const acting = steps.flatMap((step) => [...leading(step), ...chosen(step)]);
  const planes = cluster.planes.filter(({ hasKubelet }) => hasKubelet);
  const hasRoom = cluster.workers.length === 0 || planes.length + cluster.workers.length <= FEW_NODES;
  const needed = [...acting, ...openNodes, scene.opened];
  const guests = planes.filter((each) => hasRoom || needed.includes(each.name) || holds(each, selected));
  const all = [...guests, ...cluster.workers];
  const opened = all.filter(({ name }) => name === scene.opened);
  const plan = floorPlan(scene, {
    planes: cluster.apiBalancer ? cluster.planes.length : 1,
    nodes: all.length,
    hasCloud: cluster.cloud !== undefined,
    isEtcdExternal: cluster.isEtcdExternal,
    hasOpenedNode: opened.length > 0,
  });
  const named = (names: readonly string[]): readonly ShownMachine[] =>
    names.flatMap((name) => all.filter((each) => each.name === name));
  const wishes = [
    ...opened,
    ...all.filter((each) => holds(each, selected)),
    ...named([...new Set(openNodes)]),
    ...named(acting),
    ...all.filter(({ tone }) => tone === 'bad'),
    ...all.filter(isFailing),
    ...all.filter(({ tone }) => tone === 'warn'),
  ];
  const open = withWishes(all.slice(0, plan.nodes.length), wishes);
  const [now] = named(current ? [...leading(current), ...chosen(current)] : []);
  if (now && opened.length === 0 && !open.includes(now)) open[open.length - 1] = now;
  return { plan, open, folded: all.filter((each) => !open.includes(each)) };
}

/** A node that is open anyway keeps its place. */
function withWishes(usual: readonly ShownMachine[], wishes: readonly ShownMachine[]): ShownMachine[] {
  const granted = [...new Set(wishes)].slice(0, usual.length);
  const open = [...usual];
  for (const wish of granted) {
    if (!open.includes(wish)) open[open.findLastIndex((each) => !granted.includes(each))] = wish;
  }
  return open;
}
