// Groups broken objects by their cause: a Service in front of a failing Deployment only repeats the Deployment's
// problem.
import type { Pod } from '../../api/core/pod/types.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Application } from '../../manifests/application/application.ts';
import { controllerWorkloads } from '../../manifests/application/ingress-controller.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { type Cause, chainOf, isCausedBy, isSameMistake } from '../../explain/judge/cause.ts';
import type { Why } from '../../explain/judge/why.ts';

interface Answered {
  readonly object: KubeObject;
  readonly why: Pick<Why, 'cause' | 'hasRisk'>;
}

export interface RootCause<T> {
  readonly root: T;
  readonly affected: readonly T[];
}

export function rootCauses<T extends Answered>(
  troubled: readonly T[],
  application: Application,
): readonly RootCause<T>[] {
  const byUid = new Map(troubled.map((each) => [each.object.metadata.uid, each]));
  const leaders = new Map<T, T>();
  const rootOf = (each: T): T => {
    let root = each;
    for (let next = leaders.get(root); next !== undefined; next = leaders.get(root)) root = next;
    return root;
  };
  const follow = (follower: T, leader: T): void => {
    // A risk explains no failure.
    if (leader.why.hasRisk && !follower.why.hasRisk) return;
    if (!leaders.has(follower) && rootOf(leader) !== follower) leaders.set(follower, leader);
  };
  for (const from of troubled) {
    const hasOwnMistake = application.mistakesOf(from.object).some((mistake) => isCausedBy(from.why.cause, mistake));
    for (const { role, targets } of application.linksOf(from.object))
      for (const to of targets.flatMap(({ metadata }) => byUid.get(metadata.uid) ?? [])) {
        const isUnusedClaim =
          to.object.kind === 'PersistentVolumeClaim' && application.mistakesOf(to.object).length === 0;
        if (repeats(from, to, application)) follow(from, to);
        else if (repeats(to, from, application) || isUnusedClaim) follow(to, from);
        else if (!hasOwnMistake && role !== 'needs' && role !== 'calls' && !isOfIdlePod(to, application))
          follow(from, to);
      }
    // An Ingress has no link to its controller, but fails with it.
    for (const to of controllerWorkloads(from.object, application.around).flatMap(
      ({ metadata }) => byUid.get(metadata.uid) ?? [],
    ))
      if (!hasOwnMistake && from.why.cause?.name === to.why.cause?.name) follow(from, to);
  }
  const unserved = grouped(troubled, (each) => missingControllerOf(each, application));
  for (const [first, ...others] of unserved.values()) for (const other of others) follow(other, first as T);
  const groups = grouped(troubled, (each) => [rootOf(each).object.metadata.uid]);
  return troubled
    .filter((each) => !leaders.has(each))
    .map((root) => ({ root, affected: (groups.get(root.object.metadata.uid) ?? []).filter((each) => each !== root) }));
}

/** In a stuck rollout, the old pods still serve. The fault of a new pod then explains no failed request. */
export function isOfIdlePod({ object, why: { cause } }: Answered, { around }: Application): boolean {
  const [pod] = cause?.object.kind === 'Pod' ? around.named<Pod>(cause.object) : [];
  const hasServed = pod?.status.containerStatuses?.some(({ ready, restartCount }) => ready || restartCount > 0);
  return pod !== undefined && !hasServed && Number(valueAt(object, ['status', 'readyReplicas'])) > 0;
}

/** All Ingresses that wait for the same controller have one problem. */
function missingControllerOf({ object, why }: Answered, application: Application): readonly string[] {
  if (object.kind !== 'Ingress' || why.cause?.mistake?.name !== 'missing-class') return [];
  const mistake = application.mistakesOf(object).find((each) => isCausedBy(why.cause, each));
  return mistake?.about === undefined ? [] : [JSON.stringify(mistake.about)];
}

/** Whether the follower has the cause of the leader, and is not itself the place of that cause. */
function repeats(follower: Answered, { why: { cause } }: Answered, application: Application): boolean {
  if (cause === undefined) return false;
  // A denied request shows in the pod and in its ServiceAccount.
  if (
    cause.name === 'access-denied' &&
    cause.object.kind === 'ServiceAccount' &&
    follower.why.cause?.name === cause.name
  )
    return true;
  const place = placeOf(cause, application);
  const isSame = (other: Cause): boolean =>
    cause.mistake === undefined
      ? other.name === cause.name && other.container === cause.container && placeOf(other, application) === place
      : isSameMistake(other.mistake, cause.mistake);
  return place !== follower.object.metadata.uid && chainOf(follower.why.cause).some(isSame);
}

/** A UID. The pods of a workload count as that workload. */
function placeOf({ mistake, object }: Cause, { around }: Application): string {
  const place = mistake?.object ?? object;
  const [pod] = place.kind === 'Pod' ? around.named(place) : [];
  return pod === undefined ? place.uid : around.topOwner(pod).metadata.uid;
}
