// Forecasts what the node lifecycle controller and the taint eviction controller do with nodes that fail.
import type { KubeNode } from '../../../api/core/node/types.ts';
import { toleratedSeconds } from '../../../api/core/node/toleration-time.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { outageOf, ZoneTally } from '../../../components/controllers/nodes/zone-outage.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import type { Prediction, World } from '../fault.ts';
import { instancesOf } from '../targets.ts';
import { Reach } from './reach.ts';

/** --node-monitor-grace-period */
const GRACE_S = 50;
export const REPLACING = ['ReplicaSet', 'ReplicationController', 'Job'];

interface Watcher {
  /** Whether a controller manager still works. */
  readonly isWatched: boolean;
  /** A new leader begins the grace period again. */
  readonly takeoverS: number | undefined;
}

/** For nodes whose kubelet sends no more heartbeats. */
export function silentNodes(
  world: World,
  silent: readonly string[],
  { isWatched, takeoverS }: Watcher,
): readonly Prediction[] {
  const names = readyNodes(world).filter((name) => silent.includes(name));
  if (names.length === 0) return [];
  const concerns = names.map((name) => `node/${name}` as const);
  const stop = `The heartbeats of ${listed(names)} stop`;
  if (!isWatched) return [{ text: `${stop}, but no controller manager is left to notice it.`, concerns }];
  const afterS =
    takeoverS === undefined ? Math.max(...names.map((name) => graceLeftS(world, name))) : takeoverS + GRACE_S;
  const text = `After about ${afterS} s, ${listed(names)} ${names.length === 1 ? 'is' : 'are'} NotReady, and Services drop the pods there.`;
  return [
    { text: `${stop}.`, concerns },
    { text, sign: 'nodeNotReady', names, afterS },
    ...evictions(world, names, 'unreachable', afterS),
  ];
}

export function readyNodes({ store }: World): readonly string[] {
  const isReady = ({ status }: KubeNode): boolean =>
    status.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
  return store.listAt<KubeNode>('nodes').flatMap((node) => (isReady(node) ? [node.metadata.name] : []));
}

/** The pods that have not ended, and are not being deleted. */
export function podsOn({ store }: World, nodes: readonly string[]): readonly Pod[] {
  return store
    .listAt<Pod>('pods')
    .filter(
      (pod) =>
        nodes.includes(pod.spec.nodeName ?? '') && !isPodTerminal(pod) && pod.metadata.deletionTimestamp === undefined,
    );
}

export function podNames(pods: readonly Pod[]): readonly string[] {
  return pods.map(({ metadata }) => metadata.name);
}

/** For nodes that get the taint `node.kubernetes.io/REASON:NoExecute` after `taintS`. */
export function evictions(
  world: World,
  nodes: readonly string[],
  reason: string,
  taintS: number,
): readonly Prediction[] {
  if (isOutage(world, nodes))
    return [
      {
        text: 'No pod is evicted: with so many nodes NotReady, the controller suspects the network and not the nodes.',
      },
    ];
  const byTime = new Map<number, Pod[]>();
  for (const pod of podsOn(world, nodes)) {
    const seconds = toleratedS(pod, `node.kubernetes.io/${reason}`);
    if (Number.isFinite(seconds)) byTime.set(seconds, [...(byTime.get(seconds) ?? []), pod]);
  }
  if (byTime.size === 0) return [{ text: 'No pod there would be evicted.' }];
  return [...byTime].sort(([a], [b]) => a - b).flatMap(([seconds, pods]) => evicted(pods, taintS + seconds));
}

function evicted(pods: readonly Pod[], afterS: number): readonly Prediction[] {
  const names = podNames(pods);
  const ownedBy = (kinds: readonly string[]): readonly string[] =>
    podNames(pods.filter((pod) => kinds.includes(controllerOf(pod)?.kind ?? '')));
  const [replaced, stateful, bare] = [ownedBy(REPLACING), ownedBy(['StatefulSet']), ownedBy([''])];
  const text = `After about ${afterS} s, ${counted(names.length, 'pod')} ${names.length === 1 ? 'is' : 'are'} evicted: ${listed(names)}.`;
  const all: readonly (Prediction | false)[] = [
    { text, sign: 'evicted', names, afterS },
    replaced.length > 0 && {
      text: `Workloads then create ${counted(replaced.length, 'new pod')} for other nodes.`,
      sign: 'created',
      afterS,
    },
    stateful.length > 0 && {
      text: `A StatefulSet replaces ${listed(stateful)} only after the kubelet confirms termination.`,
      afterS,
    },
    bare.length > 0 && { text: `Nothing replaces ${listed(bare)}, which no workload owns.`, afterS },
  ];
  return all.filter((prediction) => prediction !== false);
}

export function toleratedS(pod: Pod, key: string): number {
  const seconds = toleratedSeconds(pod, [{ key, effect: 'NoExecute' }]);
  return seconds === 'forever' ? Number.POSITIVE_INFINITY : seconds;
}

/** The controller measures from the arrival of a heartbeat, whatever time the node wrote into it. */
function graceLeftS({ kernel, store }: World, node: string): number {
  const revision = Number(store.objectAt(`leases/kube-node-lease/${node}`)?.metadata.resourceVersion ?? store.revision);
  const ageS = (kernel.nowUs - (store.revisions(revision - 1)[0]?.timeUs ?? kernel.nowUs)) / 1_000_000;
  return Math.max(0, Math.round(GRACE_S - ageS));
}

/** Nodes whose kubelet an earlier fault has silenced count, too, though they may still be Ready. */
export function isOutage(world: World, failing: readonly string[]): boolean {
  const { store } = world;
  const reach = new Reach(world);
  const silent = new Set(
    instancesOf(world, 'kubelet').flatMap((kubelet) => (reach.hasApi(kubelet) ? [] : [kubelet.machine.name])),
  );
  const tally = new ZoneTally();
  const nodes = store.listAt<KubeNode>('nodes');
  const fails = ({ metadata }: KubeNode): boolean => failing.includes(metadata.name);
  for (const node of nodes)
    tally.see(
      fails(node) || silent.has(node.metadata.name) ? { ...node, status: { ...node.status, conditions: [] } } : node,
    );
  const outages = tally.outages();
  return nodes.filter(fails).every((node) => outageOf(node, outages) !== 'none');
}
