// The data of one reconcile pass over a DaemonSet, and its pods by node.
// Models getNodesToDaemonPods and syncNodes of pkg/controller/daemon/daemon_controller.go.
import { daemonSets } from '../../../api/apps/daemon-set/kind.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Expectations } from '../../client/expectations.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { claim } from '../shared/adoption.ts';
import type { BackOff } from '../../client/back-off.ts';
import { type NodeFit, REVISION_HASH_LABEL, targetNodeOf, templateForNode } from './daemonset-nodes.ts';
import type { Tools } from '../define-controller.ts';
import { inParallel } from '../shared/parallel.ts';
import { createSlowly, deletePod, podFrom } from '../shared/pod-writes.ts';
import { batchOf } from '../shared/workload-decisions.ts';
import type { DaemonAct, RemovalReason } from './daemonset-decisions.ts';
import { nodes as nodeKind } from '../../../api/core/node/kind.ts';

export interface DaemonSetMemory {
  readonly expectations: Expectations;
  /** Delays the replacement of failed pods, by DaemonSet, generation and node. */
  readonly failures: BackOff;
}

export interface DaemonSetPass {
  readonly tools: Tools<DaemonSetMemory>;
  readonly ctx: Context;
  readonly set: DaemonSet;
  /** All nodes at the start of the pass, by name. */
  readonly nodes: ReadonlyMap<string, NodeFit>;
  readonly acts: DaemonAct[];
  /** The pods by node, until a write makes them outdated. */
  found: PodsByNode | undefined;
}

/** Nodes that never had a pod are absent. */
export type PodsByNode = ReadonlyMap<string, readonly Pod[]>;

export interface Removal {
  readonly pod: Pod;
  readonly why: RemovalReason;
}

export interface Changes {
  /** The nodes that get a new pod. */
  readonly nodes: readonly string[];
  readonly isSurge: boolean;
  readonly removals: readonly Removal[];
}

/** The largest number of pods that one pass creates or deletes. */
const burstReplicas = 250;

/** The pods by node, without those that have stopped and are only waiting for their deletion. */
export function* podsByNode(pass: DaemonSetPass): Task<Result<PodsByNode>> {
  if (pass.found !== undefined) return { ok: true, value: pass.found };
  const claimed = yield* claimPods(pass);
  if (!claimed.ok) return claimed;
  const found = new Map<string, Pod[]>();
  for (const pod of claimed.value) {
    if (isPodTerminal(pod) && pod.metadata.deletionTimestamp !== undefined) continue;
    const node = targetNodeOf(pod);
    if (node === undefined) continue;
    const there = found.get(node);
    if (there === undefined) found.set(node, [pod]);
    else there.push(pod);
  }
  pass.found = found;
  return { ok: true, value: found };
}

export function* claimPods({ tools, ctx, set, acts }: DaemonSetPass): Task<Result<readonly Pod[]>> {
  const { objects, problem } = yield* claim<DaemonSet, Pod>(ctx, {
    client: tools.client,
    ownerKind: daemonSets,
    owner: set,
    selector: set.spec.selector,
    ownedKind: pods,
    owned: tools.informer(pods),
    acts,
  });
  return problem === undefined ? { ok: true, value: objects } : { ok: false, status: problem };
}

/** Creates and deletes pods. Returns the first failed request, if any. */
export function* applyChanges(pass: DaemonSetPass, hash: string, changes: Changes): Task<Status | undefined> {
  const { tools, ctx, set } = pass;
  const { expectations } = tools.memory;
  const key = keyOf(set);
  const nodes = changes.nodes.slice(0, burstReplicas);
  const removals = changes.removals.slice(0, burstReplicas);
  expectations.expectChanges(
    key,
    nodes.length,
    removals.map(({ pod }) => keyOf(pod)),
  );
  if (nodes.length + removals.length === 0) return undefined;
  const drafts = nodes.map((node) => podFrom(set, templateForNode(set, hash, node)));
  const { created, missed, problem } = yield* createSlowly(tools, ctx, set, drafts);
  // The informer will not show the pods that were not created.
  for (let pod = 0; pod < missed; pod++) expectations.creationObserved(key);
  const [node] = nodes;
  if (node !== undefined)
    pass.acts.push({
      type: 'create',
      pods: batchOf(nodes.length, created),
      nodes: changes.nodes.length,
      node,
      nodeUid: nodeUidOf(pass, node),
      isSurge: changes.isSurge,
    });
  const undeleted = yield* remove(pass, key, removals);
  pass.found = undefined;
  return problem ?? undeleted;
}

function* remove(pass: DaemonSetPass, key: string, removals: readonly Removal[]): Task<Status | undefined> {
  const { tools, ctx, set } = pass;
  const results = yield* inParallel(
    tools.sim,
    removals.map(({ pod }) => deletePod(tools, ctx, set, pod)),
  );
  let problem: Status | undefined;
  const deleted: Pod[] = [];
  results.forEach((result, index) => {
    const removal = removals[index] as Removal;
    if (result.ok) deleted.push(removal.pod);
    else {
      tools.memory.expectations.deletionObserved(key, keyOf(removal.pod));
      if (result.status.reason !== 'NotFound') problem ??= result.status;
    }
  });
  const [first] = removals;
  if (first !== undefined) {
    const node = targetNodeOf(first.pod) ?? '';
    pass.acts.push({
      type: 'delete',
      pods: batchOf(removals.length, deleted),
      reasons: [...new Set(removals.map(({ why }) => why))],
      node,
      nodeUid: nodeUidOf(pass, node),
      hash: first.pod.metadata.labels?.[REVISION_HASH_LABEL],
      obstacle: pass.nodes.get(node)?.obstacle,
    });
  }
  return problem;
}

export function nodeUidOf({ tools }: DaemonSetPass, name: string): string | undefined {
  return tools.informer(nodeKind).get(name)?.metadata.uid;
}
