// Runs a random history from a seed: a random kind of cluster with random workloads, changes while processes, machines
// and links fail, then a quiet period until all is idle.
import { type Cluster, type ClusterOptions, type Input, createCluster } from '../../index.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { isBooted } from '../fixtures/boot.ts';
import { type FaultKind, pick, randomFault, randomNodeChange, registeredFault } from './chaos-faults.ts';
import { ChaosWorkloads } from './chaos-workloads.ts';
import { WatchedRun } from './watched-run.ts';

export interface ChaosResult {
  readonly traceHash: string;
  readonly checkedWrites: number;
  readonly faults: readonly FaultKind[];
  readonly cluster: Cluster;
}

const SECOND_US = 1_000_000;
const ROUNDS = 16;
/** Every tenth history draws its faults from the whole registry. */
const REGISTRY_EVERY = 10;
/**
 * Most pauses between two rounds are short. In the long ones, nodes become NotReady, leaders change and pods are
 * evicted.
 */
const PAUSES_S = [1, 1, 1, 3, 3, 3, 3, 3, 3, 10, 10, 10, 90, 90, 500];
const FAULT_DURATIONS_S = [5, 20, 90, 600];
/** The quiet period after the last fault, longer than all leases and grace periods. */
const QUIET_US = 400 * SECOND_US;
/** Controllers retry after up to 1,000 s. */
const CONVERGENCE_LIMIT_US = 1500 * SECOND_US;

/** Throws an error if an invariant is violated. */
export function runChaos(seed: number, preset = presetOfSeed(seed)): ChaosResult {
  const rng = createRng(seed, 'chaos');
  const options = { ...randomOptions(rng), ...(preset !== undefined && { preset }) };
  const cluster = createCluster({ ...options, seed });
  const run = new WatchedRun(cluster);
  while (!isBooted(cluster)) run.runUntil(cluster.nowUs + 100_000);
  // As upstream, a DaemonSet with surge replaces rejected pods without a back-off. A full disk would give it thousands
  // of failed pods.
  const maySurge = rng.below(2) === 0;
  const workloads = new ChaosWorkloads(cluster, rng, { hasDisks: options.preset === 'managed', maySurge });
  workloads.createQuota();
  run.runUntil(cluster.nowUs + SECOND_US);
  workloads.createWorkloads();

  const faults: FaultKind[] = [];
  let repairs: { readonly input: Input; readonly atUs: number }[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    run.runUntil(cluster.nowUs + rng.below(pick(rng, PAUSES_S) * SECOND_US));
    for (const { input, atUs } of repairs) if (atUs <= cluster.nowUs) cluster.apply(input);
    repairs = repairs.filter(({ atUs }) => atUs > cluster.nowUs);
    if (cluster.parts.machines.loadBalancer !== undefined && rng.below(6) === 0) cluster.apply(randomNodeChange(rng));
    if (rng.below(2) === 0) {
      workloads.change();
      continue;
    }
    const { kind, begin, end } =
      seed % REGISTRY_EVERY === 0 ? registeredFault(cluster, rng) : randomFault(cluster, rng);
    if ((maySurge && kind === 'full disks') || !takesEffect(cluster, begin)) continue;
    faults.push(kind);
    repairs.push({ input: end, atUs: cluster.nowUs + rng.below(pick(rng, FAULT_DURATIONS_S) * SECOND_US) });
  }
  run.runUntil(cluster.nowUs + SECOND_US);
  // A process starts only on a machine that is on.
  const last = repairs.map(({ input }) => input);
  for (const input of [
    ...last.filter(({ type }) => type !== 'restart'),
    ...last.filter(({ type }) => type === 'restart'),
  ])
    cluster.apply(input);
  run.runUntil(cluster.nowUs + QUIET_US);
  workloads.raiseQuota();
  run.converge(CONVERGENCE_LIMIT_US);
  return { traceHash: cluster.traceHash, checkedWrites: run.checkedWrites, faults, cluster };
}

/** Few histories have a highly available control plane, because each takes several times longer. */
function presetOfSeed(seed: number): string | undefined {
  return ['stacked', 'external'][(seed + 26) % 50];
}

function randomOptions(rng: Rng): ClusterOptions {
  const preset = pick(rng, ['managed', 'managed', 'kubeadm']);
  const runtime = pick(rng, ['containerd', 'cri-o', 'docker'] as const);
  const options = { preset, runtime, standby: preset === 'managed' && rng.below(3) === 0 };
  return rng.below(3) === 0 ? { ...options, etcdMembers: 3 } : options;
}

function takesEffect(cluster: Cluster, input: Input): boolean {
  let isChanged = true;
  cluster.apply(input, (output) => {
    if (output.type === 'process') isChanged = output.changed;
  });
  return isChanged;
}
