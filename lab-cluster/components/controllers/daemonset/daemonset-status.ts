// Calculates and writes a DaemonSet's status. Models updateDaemonSetStatus of
// pkg/controller/daemon/daemon_controller.go.
import { daemonSets } from '../../../api/apps/daemon-set/kind.ts';
import type { DaemonSet, DaemonSetStatus } from '../../../api/apps/daemon-set/types.ts';
import { isPodAvailable, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { isUpdated } from './daemonset-nodes.ts';
import { type DaemonSetPass, podsByNode, type PodsByNode } from './daemonset-pass.ts';
import { byAge } from './daemonset-placement.ts';

/** The counts of a status, all present. */
type Counts = Required<Omit<DaemonSetStatus, 'observedGeneration' | 'collisionCount' | 'conditions'>>;

export interface StatusOutcome {
  readonly counts?: Counts;
  readonly problem?: Status;
}

/** `observed` tells whether this pass has acted on the current spec. */
export function* writeDaemonSetStatus(
  pass: DaemonSetPass,
  hash: string,
  observed: 'observed' | 'waiting',
): Task<StatusOutcome> {
  const found = yield* podsByNode(pass);
  if (!found.ok) return { problem: found.status };
  const counts = countPods(pass, found.value, hash);
  const { status, metadata } = pass.set;
  const isSame = (Object.keys(counts) as (keyof Counts)[]).every((count) => (status[count] ?? 0) === counts[count]);
  const { generation = 0 } = metadata;
  if (isSame && (status.observedGeneration ?? 0) >= generation) return { counts };
  const problem = yield* store(pass, counts, observed === 'observed' ? generation : undefined);
  return problem === undefined ? { counts } : { counts, problem };
}

/** Writes the status. After a failure, reads the object again and tries once more. */
function* store(
  { tools, ctx, set, acts }: DaemonSetPass,
  counts: Counts,
  generation: number | undefined,
): Task<Status | undefined> {
  const first = yield* tools.client.updateStatus(ctx, daemonSets, withStatus(set, counts, generation));
  if (!first.ok) {
    const { namespace, name } = set.metadata;
    const fresh = yield* tools.client.get(ctx, daemonSets, namespace, name);
    if (!fresh.ok) return fresh.status;
    const second = yield* tools.client.updateStatus(ctx, daemonSets, withStatus(fresh.value, counts, generation));
    if (!second.ok) return second.status;
  }
  acts.push({ type: 'status', ready: counts.numberReady, updated: counts.updatedNumberScheduled });
  return undefined;
}

function withStatus(set: DaemonSet, counts: Counts, generation: number | undefined): DaemonSet {
  const { updatedNumberScheduled, numberAvailable, numberUnavailable, ...required } = counts;
  const { observedGeneration = generation, collisionCount, conditions } = set.status;
  const status: DaemonSetStatus = {
    ...required,
    ...(observedGeneration === undefined ? {} : { observedGeneration: generation ?? observedGeneration }),
    ...(updatedNumberScheduled > 0 ? { updatedNumberScheduled } : {}),
    ...(numberAvailable > 0 ? { numberAvailable } : {}),
    ...(numberUnavailable > 0 ? { numberUnavailable } : {}),
    ...(collisionCount === undefined ? {} : { collisionCount }),
    ...(conditions === undefined ? {} : { conditions }),
  };
  return { ...set, status };
}

function countPods({ set, nodes, tools }: DaemonSetPass, found: PodsByNode, hash: string): Counts {
  const counts = {
    currentNumberScheduled: 0,
    numberMisscheduled: 0,
    desiredNumberScheduled: 0,
    numberReady: 0,
    updatedNumberScheduled: 0,
    numberAvailable: 0,
  };
  for (const [node, { starts }] of nodes) {
    const pod = oldestOf(found.get(node));
    if (!starts) {
      if (pod !== undefined) counts.numberMisscheduled++;
      continue;
    }
    counts.desiredNumberScheduled++;
    if (pod === undefined) continue;
    counts.currentNumberScheduled++;
    if (isPodReady(pod)) counts.numberReady++;
    if (isPodAvailable(pod, set.spec.minReadySeconds ?? 0, tools.sim.clock)) counts.numberAvailable++;
    if (isUpdated(pod, set, hash)) counts.updatedNumberScheduled++;
  }
  return { ...counts, numberUnavailable: counts.desiredNumberScheduled - counts.numberAvailable };
}

function oldestOf(there: readonly Pod[] = []): Pod | undefined {
  return there.length <= 1 ? there[0] : [...there].sort(byAge)[0];
}
