// The data of the picture. Lists that did not change stay identical, so that only changed parts render again.
import type {
  AssumptionRow,
  ClusterPicture,
  ComponentRow,
  DueRow,
  EtcdMemberRow,
  EtcdStatus,
  FaultMark,
  LoopRow,
  MachineRow,
  Micros,
  NodeRow,
  PictureDelta,
  PodRow,
  ProblemRow,
  ServiceRow,
} from '../../lab-cluster/index.ts';
import { compareNames, groupedByNode } from '../../lab-cluster/explain/view-model/row-order.ts';

export interface Picture {
  readonly revision: number;
  readonly timeUs: Micros;
  readonly components: readonly ComponentRow[];
  readonly etcd: readonly EtcdMemberRow[];
  readonly etcdStatus: EtcdStatus;
  readonly namespaces: readonly string[];
  /** Sorted by name, with numbers in numerical order. */
  readonly nodes: readonly NodeRow[];
  readonly pods: ReadonlyMap<string, PodRow>;
  /** Sorted as they are drawn. The key '' has the pods without a node. */
  readonly podsByNode: ReadonlyMap<string, readonly PodRow[]>;
  readonly loops: readonly LoopRow[];
  readonly services: readonly ServiceRow[];
  readonly faults?: readonly FaultMark[] | undefined;
  readonly machines?: readonly MachineRow[] | undefined;
  readonly heartbeats?: Readonly<Record<string, string>> | undefined;
  readonly due?: readonly DueRow[] | undefined;
  readonly construction?: ClusterPicture['construction'];
  readonly trafficTo?: readonly string[] | undefined;
  readonly problems?: readonly ProblemRow[] | undefined;
  readonly entrance?: PictureDelta['entrance'];
  readonly reminders?: readonly ProblemRow[] | undefined;
  readonly assumptions?: readonly AssumptionRow[] | undefined;
}

export const emptyPicture: Picture = {
  revision: 0,
  timeUs: 0,
  components: [],
  etcd: [],
  etcdStatus: { voters: 0, quorum: 0, available: 0, alarms: [] },
  namespaces: [],
  nodes: [],
  pods: new Map(),
  podsByNode: new Map(),
  loops: [],
  services: [],
};

const noPods: readonly PodRow[] = [];

export function podsOn(picture: Picture, node: string): readonly PodRow[] {
  return picture.podsByNode.get(node) ?? noPods;
}

/** Applies a change. Nodes and pods arrive as changed rows, other lists as a whole. */
export function applyDelta(before: Picture, delta: PictureDelta): Picture {
  const base = delta.reset ? emptyPicture : before;
  const pods = applyPods(base, delta);
  return {
    revision: delta.revision,
    timeUs: delta.timeUs,
    components: delta.components ?? base.components,
    etcd: delta.etcd ?? base.etcd,
    etcdStatus: delta.etcdStatus ?? base.etcdStatus,
    namespaces: delta.namespaces ?? base.namespaces,
    nodes: applyNodes(base.nodes, delta),
    pods: pods.all,
    podsByNode: delta.reset ? keepIdentical(before.podsByNode, pods.byNode) : pods.byNode,
    loops: delta.loops ?? base.loops,
    services: delta.services ?? base.services,
    faults: delta.faults ?? base.faults,
    machines: delta.machines ?? base.machines,
    heartbeats: delta.heartbeats ?? base.heartbeats,
    due: delta.due ?? base.due,
    construction: delta.construction === null ? undefined : (delta.construction ?? base.construction),
    trafficTo: delta.trafficTo ?? base.trafficTo,
    problems: delta.problems ?? base.problems,
    entrance: delta.entrance === undefined ? base.entrance : delta.entrance,
    reminders: delta.reminders ?? base.reminders,
    assumptions: delta.assumptions ?? base.assumptions,
  };
}

function applyNodes(before: readonly NodeRow[], delta: PictureDelta): readonly NodeRow[] {
  if (delta.nodes === undefined && delta.nodesGone === undefined) {
    return before;
  }
  const byUid = new Map(before.map((node) => [node.uid, node]));
  for (const uid of delta.nodesGone ?? []) {
    byUid.delete(uid);
  }
  for (const node of delta.nodes ?? []) {
    byUid.set(node.uid, node);
  }
  return [...byUid.values()].sort((a, b) => compareNames(a.name, b.name));
}

function applyPods(base: Picture, delta: PictureDelta) {
  if (delta.pods === undefined && delta.podsGone === undefined) {
    return { all: base.pods, byNode: base.podsByNode };
  }
  const all = new Map(base.pods);
  const touched = new Set<string>();
  for (const uid of delta.podsGone ?? []) {
    const old = all.get(uid);
    if (old !== undefined) {
      touched.add(old.node);
      all.delete(uid);
    }
  }
  for (const pod of delta.pods ?? []) {
    const old = all.get(pod.uid);
    if (old !== undefined) {
      touched.add(old.node);
    }
    touched.add(pod.node);
    all.set(pod.uid, pod);
  }
  return { all, byNode: new Map([...base.podsByNode, ...groupedByNode(all.values(), touched)]) };
}

/** At another instant, most nodes have the same pods. They get their earlier lists back. */
function keepIdentical(before: ReadonlyMap<string, readonly PodRow[]>, after: ReadonlyMap<string, readonly PodRow[]>) {
  const kept = new Map<string, readonly PodRow[]>();
  for (const [node, pods] of after) {
    const old = before.get(node);
    const same =
      old !== undefined && old.length === pods.length && pods.every((pod, index) => samePod(pod, old[index]));
    kept.set(node, same ? old : pods);
  }
  return kept;
}

function samePod(a: PodRow, b: PodRow | undefined): boolean {
  return (
    b !== undefined &&
    a.uid === b.uid &&
    a.status === b.status &&
    a.ready === b.ready &&
    a.terminating === b.terminating &&
    a.restarts === b.restarts &&
    a.ip === b.ip &&
    a.isAssumed === b.isAssumed &&
    a.version === b.version &&
    a.look?.colour === b.look?.colour &&
    a.look?.symbol === b.look?.symbol &&
    a.reason === b.reason &&
    a.containers.length === b.containers.length &&
    a.containers.every((dot, index) => dot.state === b.containers[index]?.state)
  );
}
