// The DaemonSet controller: runs one pod on each suitable node, and replaces pods when the template changes.
// Models pkg/controller/daemon/daemon_controller.go.
import { type ControllerRevision, controllerRevisions } from '../../../api/apps/controller-revision/kind.ts';
import { daemonSets } from '../../../api/apps/daemon-set/kind.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodAvailable, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { controllerIn, controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { isEmptySelector } from '../../../api/shared/selectors/selector.ts';
import { createExpectations } from '../../client/expectations.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';
import { done, type Outcome, type PassReport, requeueAfter, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { BackOff } from '../../client/back-off.ts';
import { nodeFitOf, REVISION_HASH_LABEL } from './daemonset-nodes.ts';
import { type DaemonSetMemory, type DaemonSetPass, nodeUidOf } from './daemonset-pass.ts';
import { placePods } from './daemonset-placement.ts';
import { deleteOldRevisions, findRevisions } from './daemonset-revisions.ts';
import { maxSurge, maxUnavailable } from './daemonset-limits.ts';
import { rollForward } from './daemonset-rollout.ts';
import { writeDaemonSetStatus } from './daemonset-status.ts';
import { defineController, type Tools, watchWith } from '../define-controller.ts';
import { indexByController } from '../shared/owner-index.ts';
import { isNamespaceTerminating } from '../shared/pod-writes.ts';
import { enqueueAdopters, watchOwnedPods } from '../shared/watch-owned-pods.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { MAX_NAMED, recorded } from '../shared/workload-decisions.ts';
import { daemonSetIgnored, daemonSetSynced, type ExcludedNode } from './daemonset-decisions.ts';

const failureFirstMs = 1_000;
const failureMostMs = 15 * 60_000;

export const daemonSetController = defineController<DaemonSetMemory>({
  name: 'daemon-set-controller',
  eventSource: 'daemonset-controller',
  workers: 2,
  watches: [
    watchWith(daemonSets, daemonSetHandlers),
    watchWith(controllerRevisions, revisionHandlers),
    watchOwnedPods(daemonSets, {
      created: ({ memory }, owner) => memory.expectations.creationObserved(owner),
      deleted: ({ memory }, owner, pod) => memory.expectations.deletionObserved(owner, keyOf(pod)),
    }),
    watchWith(nodes, nodeHandlers),
  ],
  memory(tools) {
    indexByController(tools.informer(pods));
    indexByController(tools.informer(controllerRevisions));
    return { expectations: createExpectations(tools.sim), failures: new BackOff(failureFirstMs, failureMostMs) };
  },
  reconcile,
});

function* reconcile(tools: Tools<DaemonSetMemory>, ctx: Context, key: string): Task<Outcome> {
  const set = tools.informer(daemonSets).get(key);
  if (set === undefined) return done(objectGone({ kind: 'DaemonSet', key }));
  if (isEmptySelector(set.spec.selector)) {
    tools.recorder.event(
      ctx,
      set,
      'Warning',
      'SelectingAll',
      'This daemon set is selecting all pods. A non-empty selector is required.',
    );
    return done(daemonSetIgnored('selects-all'));
  }
  // The garbage collector may already have deleted its revisions, without which the status cannot be calculated.
  if (set.metadata.deletionTimestamp !== undefined) return done(daemonSetIgnored('deleting'));
  const fitOf = nodeFitOf(set);
  const fits = new Map([...tools.informer(nodes).list()].map((node) => [node.metadata.name, fitOf(node)] as const));
  const pass: DaemonSetPass = { tools, ctx, set, nodes: fits, acts: [], found: undefined };
  const history = yield* findRevisions(pass);
  if (!history.ok) return failed(history.status, reportOf(pass));
  const { current, old } = history.value;
  const hash = current.metadata.labels?.[REVISION_HASH_LABEL] ?? '';
  const settled = tools.memory.expectations.satisfied(key);
  const problem = settled ? yield* update(pass, key, hash, old) : undefined;
  const { counts, problem: unwritten } = yield* writeDaemonSetStatus(pass, hash, settled ? 'observed' : 'waiting');
  const report = reportOf(pass, settled);
  if (problem !== undefined) return failed(problem, report);
  if (unwritten !== undefined) return failed(unwritten, report);
  const { minReadySeconds = 0 } = set.spec;
  // The status counts only the oldest pod of each node, but a surge waits for the newest.
  const isWaiting = (pod: Pod): boolean => isPodReady(pod) && !isPodAvailable(pod, minReadySeconds, tools.sim.clock);
  const surges = (): boolean =>
    [...(pass.found?.values() ?? [])].some((there) => there.length > 1 && there.some(isWaiting));
  const waits = minReadySeconds > 0 && (counts?.numberReady !== counts?.numberAvailable || surges());
  return waits ? requeueAfter(minReadySeconds * 1000, report) : done(report);
}

function* update(
  pass: DaemonSetPass,
  key: string,
  hash: string,
  old: readonly ControllerRevision[],
): Task<Status | undefined> {
  const { set, tools } = pass;
  const misplaced = yield* placePods(pass, hash);
  if (misplaced !== undefined) return misplaced;
  if (tools.memory.expectations.satisfied(key) && set.spec.updateStrategy?.type === 'RollingUpdate') {
    const stuck = yield* rollForward(pass, hash);
    if (stuck !== undefined) return stuck;
  }
  return yield* deleteOldRevisions(pass, old);
}

function reportOf(pass: DaemonSetPass, isSettled = true): PassReport {
  const { set, acts, found, nodes: fits } = pass;
  const excluded: ExcludedNode[] = [];
  let suitable = 0;
  for (const [node, { obstacle, keeps }] of fits) {
    if (obstacle === undefined) suitable++;
    else if (excluded.length < MAX_NAMED)
      excluded.push({ node, nodeUid: nodeUidOf(pass, node), obstacle, keepsPod: keeps && found?.has(node) === true });
  }
  return daemonSetSynced({
    nodes: fits.size,
    suitable,
    firstExcluded: recorded(excluded),
    nodeSelector: set.spec.template.spec.nodeSelector,
    isOnDelete: set.spec.updateStrategy?.type === 'OnDelete',
    maxSurge: maxSurge(set, suitable),
    maxUnavailable: maxUnavailable(set, suitable),
    isSettled,
    acts: recorded(acts),
  });
}

/** In a terminating namespace no object can be created. The DaemonSet will be deleted with the namespace. */
function failed(problem: Status, report: PassReport): Outcome {
  return isNamespaceTerminating(problem) ? done(report) : retry(problem, report);
}

function daemonSetHandlers({ queue, memory }: Tools<DaemonSetMemory>): InformerHandlers<DaemonSet> {
  return {
    add: (set, ctx) => queue.add(keyOf(set), ctx),
    update: (set, _, ctx) => queue.add(keyOf(set), ctx),
    delete(set, ctx) {
      // A new DaemonSet of this name must not wait for the pods of the old one.
      memory.expectations.forget(keyOf(set));
      queue.add(keyOf(set), ctx);
    },
  };
}

function revisionHandlers(tools: Tools<DaemonSetMemory>): InformerHandlers<ControllerRevision> {
  const enqueueOwner = (revision: ControllerRevision, ctx: Context): void => {
    const owner = controllerIn(tools.informer(daemonSets), daemonSets, revision);
    if (owner !== undefined) tools.queue.add(keyOf(owner), ctx);
  };
  const enqueueIfOrphan = (revision: ControllerRevision, ctx: Context): void => {
    if (controllerOf(revision) === undefined) enqueueAdopters(tools, daemonSets, revision, ctx);
  };
  return {
    add: enqueueIfOrphan,
    update(revision, previous, ctx) {
      enqueueOwner(previous, ctx);
      enqueueOwner(revision, ctx);
      enqueueIfOrphan(revision, ctx);
    },
    delete: enqueueOwner,
  };
}

/** Only labels and taints decide where daemons run. Most other changes of a node are heartbeats. */
function nodeHandlers({ informer, queue }: Tools<DaemonSetMemory>): InformerHandlers<KubeNode> {
  return {
    add(node, ctx) {
      for (const set of informer(daemonSets).list()) if (nodeFitOf(set)(node).starts) queue.add(keyOf(set), ctx);
    },
    update(node, previous, ctx) {
      if (node.metadata.labels === previous.metadata.labels && node.spec.taints === previous.spec.taints) return;
      for (const set of informer(daemonSets).list()) {
        const fitOf = nodeFitOf(set);
        const [fit, before] = [fitOf(node), fitOf(previous)];
        if (fit.starts !== before.starts || fit.keeps !== before.keeps) queue.add(keyOf(set), ctx);
      }
    },
  };
}
