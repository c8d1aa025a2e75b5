// A step of a write: rejects more pods than the simulation can hold. Kubernetes has no such step.
import { pods } from '../../../api/core/pod/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { noteStep } from '../pipeline.ts';
import type { Write } from './write.ts';

/** Simplified: each pod needs about 25 KB of the computer's memory. This leaves room for the rollout of 30,000 pods. */
export const DEFAULT_POD_LIMIT = 40_000;
/** Kubernetes supports 150,000 pods. Their rollout needs a quarter more. */
export const MAX_POD_LIMIT = 200_000;

interface PodCount {
  readonly count: number;
  readonly limit: number;
}

interface Counts {
  readonly replicas?: number;
  readonly parallelism?: number;
  readonly completions?: number;
  readonly jobTemplate?: { readonly spec?: Counts };
}

const podsOfSet = ({ replicas = 1 }: Counts): number => replicas;
const podsOfJob = ({ parallelism = 1, completions = parallelism }: Counts): number =>
  Math.min(parallelism, completions);

/** How many pods a workload wants at the same time, by its resource. */
const WANTED_PODS: ReadonlyMap<string, (spec: Counts) => number> = new Map([
  ['deployments.apps', podsOfSet],
  ['replicasets.apps', podsOfSet],
  ['statefulsets.apps', podsOfSet],
  ['replicationcontrollers', podsOfSet],
  ['jobs.batch', podsOfJob],
  ['cronjobs.batch', ({ jobTemplate }) => podsOfJob(jobTemplate?.spec ?? {})],
]);

export function checkPodLimit({ call, server, storedKind, object, oldObject }: Write): Status | undefined {
  const problem = podLimitProblem(storedKind, object, oldObject, {
    count: server.cache.of(pods).size,
    limit: server.podLimit,
  });
  return problem === undefined
    ? undefined
    : noteStep(call, 'validating admission', forbiddenStatus(storedKind, object.metadata.name, problem));
}

/** A workload that a saved cluster has above the limit can still be changed, as long as it does not grow. */
export function podLimitProblem(
  kind: Kind,
  object: KubeObject,
  oldObject: KubeObject | undefined,
  { count, limit }: PodCount,
): string | undefined {
  if (kind.resource === pods.resource)
    return oldObject === undefined && count >= limit
      ? `${limitText(limit)}, and this cluster has them. A real cluster has no such limit`
      : undefined;
  const wantedBy = WANTED_PODS.get(kind.resource);
  if (wantedBy === undefined) return undefined;
  const [wanted = 0, before = 0] = [object, oldObject].map(
    (one) => one && wantedBy((one as { readonly spec?: Counts }).spec ?? {}),
  );
  return wanted > Math.max(limit, before)
    ? `it asks for ${wanted} pods, but ${limitText(limit)}. A real cluster would accept it`
    : undefined;
}

function limitText(limit: number): string {
  return `kubelab simulates at most ${String(limit).replace(/\B(?=\d{3}$)/, ',')} ${limit === 1 ? 'pod' : 'pods'} in a cluster`;
}
