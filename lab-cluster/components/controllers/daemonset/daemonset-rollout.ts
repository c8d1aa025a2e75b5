// Replaces the pods of a DaemonSet's old template, a few at a time. Models rollingUpdate of
// pkg/controller/daemon/update.go.
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import { isPodAvailable } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { isUpdated } from './daemonset-nodes.ts';
import {
  applyChanges,
  type Changes,
  type DaemonSetPass,
  podsByNode,
  type PodsByNode,
  type Removal,
} from './daemonset-pass.ts';
import { maxSurge, maxUnavailable } from './daemonset-limits.ts';

/** Makes one step. The next pass sees the result. */
export function* rollForward(pass: DaemonSetPass, hash: string): Task<Status | undefined> {
  const found = yield* podsByNode(pass);
  if (!found.ok) return found.status;
  const wanted = [...pass.nodes].filter(([, fit]) => fit.starts).map(([node]) => node);
  const nodes = new Set([...found.value.keys(), ...wanted]);
  const pairs = [...nodes].map((node) => pairOn(pass.set, node, found.value, hash));
  const surge = maxSurge(pass.set, wanted.length);
  const changes = surge === 0 ? replace(pass, pairs, wanted.length) : surgeAhead(pass, pairs, surge, wanted.length);
  return yield* applyChanges(pass, hash, changes);
}

/** The running pods of a node. Undefined if there are several old or several new ones, which `placePods` corrects. */
interface Pair {
  readonly node: string;
  readonly pods: { readonly current?: Pod; readonly old?: Pod } | undefined;
}

function pairOn(set: DaemonSet, node: string, found: PodsByNode, hash: string): Pair {
  let current: Pod | undefined;
  let old: Pod | undefined;
  for (const pod of found.get(node) ?? []) {
    if (pod.metadata.deletionTimestamp !== undefined) continue;
    const updated = isUpdated(pod, set, hash);
    if ((updated ? current : old) !== undefined) return { node, pods: undefined };
    if (updated) current = pod;
    else old = pod;
  }
  return { node, pods: { ...(current === undefined ? {} : { current }), ...(old === undefined ? {} : { old }) } };
}

/** Deletes old pods as far as `maxUnavailable` allows. `placePods` then creates new ones on their nodes. */
function replace(pass: DaemonSetPass, pairs: readonly Pair[], wanted: number): Changes {
  const most = maxUnavailable(pass.set, wanted);
  const broken: Pod[] = [];
  const candidates: Pod[] = [];
  let unavailable = 0;
  for (const { pods } of pairs) {
    if (pods === undefined || (pods.current === undefined) === (pods.old === undefined)) unavailable++;
    else if (pods.current !== undefined) {
      if (!isAvailable(pass, pods.current)) unavailable++;
    } else if (pods.old !== undefined && !isAvailable(pass, pods.old)) {
      // An old pod that does not work can always be replaced.
      broken.push(pods.old);
      unavailable++;
    } else if (pods.old !== undefined && unavailable < most) candidates.push(pods.old);
  }
  const replaced = [...broken, ...candidates.slice(0, Math.max(0, most - unavailable))];
  if (replaced.length === 0 && pairs.some(({ pods }) => pods?.old !== undefined))
    pass.acts.push({ type: 'hold', unavailable });
  return { nodes: [], isSurge: false, removals: replaced.map((pod) => ({ pod, why: 'outdated' })) };
}

/** Creates new pods beside the old ones, and deletes an old one when the new one is available. */
function surgeAhead(pass: DaemonSetPass, pairs: readonly Pair[], most: number, wanted: number): Changes {
  const removals: Removal[] = [];
  const leaving: Removal[] = [];
  const broken: string[] = [];
  const candidates: string[] = [];
  let surging = 0;
  let available = 0;
  for (const { node, pods } of pairs) {
    if (pods === undefined) {
      surging++;
      continue;
    }
    const { current, old } = pods;
    const shown = old ?? current;
    if (shown !== undefined && isAvailable(pass, shown)) available++;
    if (old === undefined) continue;
    if (current !== undefined) {
      if (isAvailable(pass, current)) removals.push({ pod: old, why: 'replaced' });
      else surging++;
      continue;
    }
    const works = isAvailable(pass, old);
    if (pass.nodes.get(node)?.starts !== true) (works ? leaving : removals).push({ pod: old, why: 'unfit' });
    else if (!works) broken.push(node);
    else if (surging < most) candidates.push(node);
  }
  // The pods of nodes that should have none any more help out until enough others are available.
  removals.push(...leaving.slice(0, Math.max(0, available - wanted)));
  const nodes = [...broken, ...candidates.slice(0, Math.max(0, most - surging))];
  return { nodes, isSurge: true, removals };
}

function isAvailable({ set, tools }: DaemonSetPass, pod: Pod): boolean {
  return isPodAvailable(pod, set.spec.minReadySeconds ?? 0, tools.sim.clock);
}
