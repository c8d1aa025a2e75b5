// Asks "why?" about the pods, ReplicaSets and Jobs of a workload. Among many pods, one question stands for all that are
// alike.
import { trueCondition } from '../../api/batch/job/finished.ts';
import type { Job } from '../../api/batch/job/types.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { kindsWithPods } from '../../manifests/application/workload.ts';
import { podHealth } from './pod-health.ts';
import { ownedBy, restartsOf } from '../judge/owned-pods.ts';
import type { WhySource } from '../judge/question.ts';
import { type Why, whyOf } from '../judge/why.ts';
import { workloadCounts } from './workload-counts.ts';

const MAX_ASKED_SINGLY = 10;

/**
 * Returns each broken part with the answer about it. `why` is the answer about the owner, which has examined its ready pods
 * already.
 */
export function brokenParts(owner: KubeObject, why: Why, source: WhySource): readonly (readonly [KubeObject, Why])[] {
  // A Node owns its mirror pods, but they have rows of their own.
  if (!kindsWithPods.includes(owner.kind)) return [];
  const [sets, jobs] = [ownedBy(source, 'replicasets', owner), ownedBy(source, 'jobs', owner)];
  const isBroken = why.verdict === 'broken';
  const all = [owner, ...sets, ...jobs]
    .flatMap((each) => ownedBy<Pod>(source, 'pods', each))
    .filter((pod) => pod.status.phase !== 'Succeeded');
  // A lost request is a problem of its pod alone.
  const hasLoss = (pod: Pod): boolean => all.length <= MAX_ASKED_SINGLY && Boolean(source.failedRequests?.(pod).length);
  const pods = all.filter((pod) => isBroken || !isPodReady(pod) || restartsOf(pod) > 0 || hasLoss(pod));
  const classes =
    pods.length <= MAX_ASKED_SINGLY ? pods.map((pod) => [pod]) : grouped(pods, (pod) => [classOf(pod)]).values();
  const controllers = [
    ...sets.filter((set) => isBroken && workloadCounts(set).wanted > 0),
    ...jobs.filter((job) => trueCondition(job as Job, 'Complete') === undefined),
  ];
  return [...controllers.map((each) => [each]), ...classes].flatMap((alike) => {
    const answer = alike[0] && whyOf(source, alike[0]);
    return answer?.verdict === 'broken' ? alike.map((part) => [part, answer] as const) : [];
  });
}

/** The same template, the same status, and created in the same minute. */
function classOf(pod: Pod): string {
  const { labels, creationTimestamp } = pod.metadata;
  const template = `${controllerOf(pod)?.uid} ${labels?.['controller-revision-hash']}`;
  return `${template} ${podHealth(pod).healthReason} ${Math.min(restartsOf(pod), 2)} ${creationTimestamp.slice(0, 16)}`;
}
