// Makes the volumes of a pod ready before the pod is bound: reserves free volumes, asks for new ones, and waits until
// all claims are bound.
// Models AssumePodVolumes and BindPodVolumes of pkg/scheduler/framework/plugins/volumebinding/binder.go.
import { persistentVolumeClaims } from '../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import { boundToClaim, SELECTED_NODE, withAnnotations } from '../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../api/core/persistent-volume/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { type Claims, isBound } from './claims.ts';
import type { SchedulerState } from './scheduler-state.ts';
import type { VolumePlan } from './volume-plan.ts';

const LOOK_MS = 1_000;
const LIMIT_SECONDS = 600;
/** After this time the volumes are probably never created, so the cluster can be idle. */
const SECONDS_IN_FOREGROUND = 30;

/** From now on, other pods do not get these volumes, and pods with the same claims get the same node. */
export function reserveVolumes(
  { assumedVolumes, assumedNodes }: Claims,
  { bindings, provisions }: VolumePlan,
  nodeName: string,
): void {
  for (const { claim, volume } of bindings) assumedVolumes.set(volume.metadata.name, keyOf(claim));
  for (const claim of [...provisions, ...bindings.map((binding) => binding.claim)])
    assumedNodes.set(keyOf(claim), nodeName);
}

export function releaseVolumes({ assumedVolumes, assumedNodes }: Claims, { bindings, provisions }: VolumePlan): void {
  for (const { claim, volume } of bindings) {
    assumedVolumes.delete(volume.metadata.name);
    assumedNodes.delete(keyOf(claim));
  }
  for (const claim of provisions) assumedNodes.delete(keyOf(claim));
}

/** Returns why the volumes could not be bound. */
export function* bindVolumes(
  { sim, client, claims, known }: SchedulerState,
  ctx: Context,
  pod: Pod,
  { bindings, provisions }: VolumePlan,
  nodeName: string,
): Task<string | undefined> {
  for (const { claim, volume } of bindings) {
    const written = yield* client.update(ctx, persistentVolumes, boundToClaim(volume, claim));
    if (!written.ok) return written.status.message ?? '';
  }
  for (const claim of provisions) {
    if (claim.metadata.annotations?.[SELECTED_NODE] === nodeName) continue;
    const written = yield* client.update(
      ctx,
      persistentVolumeClaims,
      withAnnotations(claim, { [SELECTED_NODE]: nodeName }),
    );
    if (!written.ok) return written.status.message ?? '';
  }
  const waiting = [...bindings.map((binding) => binding.claim), ...provisions];
  for (let second = 0; second < LIMIT_SECONDS; second++) {
    yield* sleep(sim, LOOK_MS, ctx.background || second >= SECONDS_IN_FOREGROUND);
    if (known(keyOf(pod))?.metadata.uid !== pod.metadata.uid)
      return `pod does not exist any more: pod "${pod.metadata.name}" not found`;
    const problem = waiting
      .map((claim) => problemOf(claims, claim, provisions.includes(claim)))
      .find((text) => text !== undefined);
    if (problem !== undefined) return problem;
    if (waiting.every((claim) => isBoundNow(claims, claim))) return undefined;
  }
  return 'context deadline exceeded';
}

function isBoundNow({ claims }: Claims, claim: PersistentVolumeClaim): boolean {
  const now = claims.get(keyOf(claim));
  return now !== undefined && isBound(now);
}

/** A provisioner that cannot create the volume for this node removes the annotation. */
function problemOf({ claims }: Claims, claim: PersistentVolumeClaim, isProvisioned: boolean): string | undefined {
  const { name } = claim.metadata;
  const now = claims.get(keyOf(claim));
  if (now?.metadata.uid !== claim.metadata.uid)
    return `error getting PVC ${JSON.stringify(keyOf(claim))}: could not find v1.PersistentVolumeClaim`;
  if (!isProvisioned || isBound(now) || now.metadata.annotations?.[SELECTED_NODE] !== undefined) return undefined;
  return `selectedNode annotation reset for PVC ${JSON.stringify(name)}`;
}
