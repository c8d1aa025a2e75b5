// What a check does to the running application.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { OFF_SECONDS, switchOff, switchOn } from '../../../rehearsal/scenarios/power-loss.ts';
import { isUnschedulable, replacesPods, wantedPods } from '../../../rehearsal/run/workloads.ts';
import { EVICTION_RETRY_SECONDS } from '../../../rehearsal/scenarios/drain.ts';
import type { StepOf } from '../requirement.ts';
import type { Crowd } from './crowd.ts';
import type { Member, MilestoneRun } from './milestone-run.ts';
import { FOLLOW_SECONDS, listens, waitUntilServing } from './ports.ts';
import { Unmet } from './unmet.ts';

/** Deletes one pod of each workload. The new one goes to another node if it can. */
export function replace(run: MilestoneRun, members: readonly Member[]): void {
  run.disturbance = 'deletion';
  refuseBarePods(run, members);
  const pods = members.flatMap((member) => run.stayingPods([member]).slice(0, 1));
  run.cordon(pods.map(({ spec }) => spec.nodeName));
  for (const pod of pods) run.delete(pod);
  const isPlaced = (member: Member): boolean =>
    run.stayingPods([member]).filter((pod) => pod.spec.nodeName !== undefined || isUnschedulable(pod)).length >=
    wantedPods(member);
  run.waitUntil(() => members.every(isPlaced));
  run.uncordon();
}

/** Adds one pod to each workload. Only its start counts, so the customers leave before it is removed. */
export function grow(run: MilestoneRun, members: readonly Member[]): void {
  run.disturbance = 'scaling';
  refuseBarePods(run, members);
  const scalable = members.filter(({ object }) => object.kind !== 'DaemonSet');
  for (const member of scalable) run.patch(member.object, { spec: { replicas: wantedPods(member) + 1 } });
  waitUntilServing(run);
  run.onTick = undefined;
  run.wait(1);
  for (const member of scalable) run.patch(member.object, { spec: { replicas: wantedPods(member) } });
}

export function release(
  run: MilestoneRun,
  members: readonly Member[],
  { tag, isBroken }: StepOf<'release'>,
  crowd: Crowd | undefined,
): void {
  run.disturbance = 'update';
  const fixed = members.find((member) => !replacesPods(member));
  if (fixed !== undefined)
    throw new Unmet(
      `${titleOf(fixed.object)} does not replace its pods when its image changes. A Deployment does, unless it is paused.`,
      {
        moment: run.boxOf(fixed.object),
      },
    );
  // The files may name this tag already.
  const metadata = isBroken
    ? {}
    : { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date(run.cluster.dateMs).toISOString() } };
  const setImage = ({ object, placed }: Member, image: string | undefined): void =>
    run.patch(object, {
      spec: { template: { metadata, spec: { containers: [{ name: placed.container.name, image }] } } },
    });
  for (const member of members) setImage(member, `${member.tier.image}:${tag}`);
  if (!isBroken) return;
  const trusting = members.find((member) => becomesReady(run, member, `${member.tier.image}:${tag}`));
  if (trusting !== undefined) {
    const text = `A pod of ${titleOf(trusting.object)} became ready with the broken version ${tag}, so it gets requests. No readiness probe of container ${trusting.placed.container.name} notices that its answers are errors.`;
    crowd?.expose(new Unmet(text, { moment: run.boxOf(trusting.object) }));
    run.wait(FOLLOW_SECONDS);
  }
  for (const member of members) setImage(member, member.placed.container.image);
}

/** Waits until the probes of a pod with this image have had their chance to pass. */
function becomesReady(run: MilestoneRun, member: Member, image: string): boolean {
  const pods = (): readonly Pod[] =>
    run.stayingPods([member]).filter(({ spec }) => spec.containers.some((each) => each.image === image));
  run.waitUntil(() => pods().some((pod) => listens(run, pod, member.tier.port)));
  const { startupProbe, readinessProbe } = member.placed.container;
  for (const { initialDelaySeconds = 0, periodSeconds = 0, successThreshold = 1 } of [
    startupProbe ?? {},
    readinessProbe ?? {},
  ])
    run.wait(initialDelaySeconds + periodSeconds * successThreshold + 1);
  return pods().some(isPodReady);
}

/**
 * Simplified: all pods are evicted at once, wherever they run, and no node is cordoned. So the result does not depend
 * on their places.
 */
export function drain(run: MilestoneRun, members: readonly Member[]): void {
  run.disturbance = 'eviction';
  run.assumptions.add(
    'A drain tries to evict all pods of a tier at once, as when they share a node, or a new node pool replaces the old one.',
  );
  refuseBarePods(run, members);
  const evictable = members.filter(({ object }) => object.kind !== 'DaemonSet');
  let left = evictable.flatMap((member) => run.stayingPods([member]).map((pod) => ({ pod, object: member.object })));
  let second = 0;
  for (const _ of run.whileProgressing()) {
    if (second++ % EVICTION_RETRY_SECONDS === 0) left = left.filter(({ pod }) => !run.evict(pod));
    for (const { pod } of left) run.filming?.noteHeld(pod);
    if (left.length === 0) return;
  }
  for (const each of left) run.report({ type: 'not-evicted', ...each });
}

/** The node of the first pod loses its power, and returns. */
export function losePower(run: MilestoneRun, members: readonly Member[]): void {
  run.disturbance = 'power-loss';
  run.assumptions.add(`The failed node returns after ${OFF_SECONDS} s, with its disks.`);
  switchOff(run, [run.stayingPods(members)[0]?.spec.nodeName ?? '']);
  switchOn(run);
  // The node may also have had a proxy or a DNS server.
  const hasReturned = (pod: Pod): boolean => pod.status.phase !== 'Running' || isPodReady(pod);
  run.waitUntil(() => run.store.listAt<Pod>('pods').every(hasReturned));
}

function refuseBarePods(run: MilestoneRun, members: readonly Member[]): void {
  for (const { object } of members) if (object.kind === 'Pod') run.fail(object);
}
