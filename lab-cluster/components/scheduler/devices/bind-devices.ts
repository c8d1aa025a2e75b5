// Gives the claims of a pod their devices and reserves them for it, before the pod is bound.
// Models Reserve, PreBind and Unreserve of pkg/scheduler/framework/plugins/dynamicresources.
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ExtendedClaim } from '../../../api/resource/allocation/extended-resources.ts';
import { CLAIM_FINALIZER, isReservedFor, withReservation } from '../../../api/resource/pod-claims.ts';
import { resourceClaims } from '../../../api/resource/resource-claim/kind.ts';
import type { Allocation, ResourceClaim } from '../../../api/resource/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { Decision } from '../cycle.ts';
import { deviceRemedy, deviceStateIn, searchOn } from '../plugins/dynamic-resources.ts';
import type { SchedulerState } from '../scheduler-state.ts';
import { nodeNamed } from '../snapshot.ts';
import { allocationOf, bindingState } from './allocation.ts';

interface PlannedClaim {
  readonly claim: ResourceClaim;
  /** Undefined if the claim has its devices already. */
  readonly allocation: Allocation | undefined;
}

export interface DevicePlan {
  readonly claims: readonly PlannedClaim[];
  readonly extended: ExtendedClaim | undefined;
}

const CONFLICT_TRIES = 5;
const CONFLICT_WAIT_MS = 10;
const POLL_MS = 5000;

/** From now on, the devices count as taken. Undefined if the pod needs none. */
export function reserveDevices(
  { sim, devices }: SchedulerState,
  { filters, chosen }: Decision,
): DevicePlan | undefined {
  const state = deviceStateIn(filters);
  const node = state && nodeNamed(state.input.snapshot, chosen);
  if (state === undefined || node === undefined) return undefined;
  const { result, claims, extended } = searchOn(state, node);
  const choices = result.type === 'found' ? result.choices : [];
  const planned = claims.map((claim) => {
    if (claim.status.allocation !== undefined) return { claim, allocation: undefined };
    const own = choices.filter(({ wish }) => wish.claim === claim);
    const allocation = allocationOf(sim, claim, own, state.classes, chosen);
    devices.inFlight.set(keyOf(claim), { ...claim, status: { allocation } });
    return { claim, allocation };
  });
  return { claims: planned, extended };
}

/** Returns the error, if there is one. */
export function* bindDevices(
  state: SchedulerState,
  ctx: Context,
  pod: Pod,
  { claims, extended }: DevicePlan,
  nodeName: string,
): Task<string | undefined> {
  const keys: string[] = [];
  for (const { claim, allocation } of claims) {
    const stored = claim === extended?.claim ? yield* createExtended(state, ctx, pod, extended) : claim;
    const written =
      typeof stored === 'string' ? stored : yield* writeClaim(state, ctx, pod, { claim: stored, allocation });
    if (typeof written === 'string') return written;
    keys.push(keyOf(written));
    state.devices.put(written, ctx);
    // Pods that share the claim have waited for this.
    if (
      allocation &&
      state.devices.inFlight.delete(keyOf(claim)) &&
      pod.spec.resourceClaims?.some((entry) => entry.resourceClaimName)
    )
      state.queue.change('devices-changed', ctx);
  }
  return yield* awaitConditions(state, ctx, pod, keys, nodeName);
}

function* createExtended(
  { client }: SchedulerState,
  ctx: Context,
  { metadata }: Pod,
  { claim, requestMappings }: ExtendedClaim,
): Task<ResourceClaim | string> {
  const { name: generateName, ...rest } = claim.metadata;
  const created = yield* client.create(ctx, resourceClaims, { ...claim, metadata: { ...rest, generateName } });
  if (!created.ok) return `create claim for extended resources ${metadata.namespace}/: ${created.status.message}`;
  const status = { extendedResourceClaimStatus: { resourceClaimName: created.value.metadata.name, requestMappings } };
  const patched = yield* client.patch(ctx, pods, metadata.namespace, metadata.name, { status }, 'strategic', 'status');
  return patched.ok
    ? created.value
    : `update pod ${keyOf({ metadata })} ExtendedResourceClaimStatus: ${patched.status.message}`;
}

function* writeClaim(
  state: SchedulerState,
  ctx: Context,
  pod: Pod,
  { claim, allocation }: PlannedClaim,
  tries = 1,
): Task<ResourceClaim | string> {
  const { client, sim } = state;
  const { namespace, name, finalizers = [], deletionTimestamp } = claim.metadata;
  const title = `claim ${keyOf(claim)}`;
  if (allocation === undefined && isReservedFor(claim, pod)) return claim;
  if (deletionTimestamp !== undefined) return `${title} got deleted in the meantime`;
  if (!allocation === !claim.status.allocation)
    return `${title} got ${allocation ? 'allocated' : 'deallocated'} elsewhere in the meantime`;
  const isUnprotected = allocation !== undefined && !finalizers.includes(CLAIM_FINALIZER);
  const written = yield* isUnprotected
    ? client.update(ctx, resourceClaims, {
        ...claim,
        metadata: { ...claim.metadata, finalizers: [...finalizers, CLAIM_FINALIZER] },
      })
    : client.updateStatus(
        ctx,
        resourceClaims,
        withReservation(allocation ? { ...claim, status: { allocation } } : claim, pod),
      );
  if (written.ok && !isUnprotected) return written.value;
  if (written.ok)
    return tries > CONFLICT_TRIES
      ? `add finalizer to ${title}: it was removed again`
      : yield* writeClaim(state, ctx, pod, { claim: written.value, allocation }, tries + 1);
  const added = isUnprotected ? 'finalizer' : `${allocation ? 'allocation and ' : ''}reservation`;
  if (written.status.reason !== 'Conflict' || tries >= CONFLICT_TRIES)
    return `add ${added} to ${title}: ${written.status.message}`;
  yield* sleep(sim, CONFLICT_WAIT_MS);
  const fresh = yield* client.get(ctx, resourceClaims, namespace, name);
  return fresh.ok
    ? yield* writeClaim(state, ctx, pod, { claim: fresh.value, allocation }, tries + 1)
    : `get updated ${title} after conflict: ${fresh.status.message}`;
}

function* awaitConditions(
  { sim, devices, recorderOf }: SchedulerState,
  ctx: Context,
  pod: Pod,
  keys: readonly string[],
  nodeName: string,
): Task<string | undefined> {
  const stateOf = (key: string, claim = devices.get(key)): boolean | string =>
    claim?.status.allocation
      ? bindingState(claim, sim.clock.timestamp)
      : `claim ${key} got deallocated elsewhere in the meantime`;
  for (let isFirst = true; ; isFirst = false) {
    const open = keys.map((key) => stateOf(key)).find((state) => state !== true);
    if (open !== false) return open;
    const note = `waiting for binding conditions for device on node ${nodeName}`;
    if (isFirst)
      recorderOf(pod).event(ctx, pod, {
        type: 'Normal',
        reason: 'BindingConditionsPending',
        action: 'Scheduling',
        note,
      });
    yield* sleep(sim, POLL_MS, true);
  }
}

/** After a failure. A claim keeps the devices that it has got, for the next attempt. */
export function* unreserveDevices(
  { client, devices, queue }: SchedulerState,
  ctx: Context,
  pod: Pod,
  { claims }: DevicePlan,
): Task<void> {
  for (const { claim, allocation } of claims) {
    if (allocation !== undefined && devices.inFlight.delete(keyOf(claim))) queue.change('devices-changed', ctx);
    if (!isReservedFor(devices.get(keyOf(claim)) ?? claim, pod)) continue;
    const { namespace, name, uid } = claim.metadata;
    const patch = { metadata: { uid }, status: { reservedFor: [{ $patch: 'delete', uid: pod.metadata.uid }] } };
    yield* client.patch(ctx, resourceClaims, namespace, name, patch, 'strategic', 'status');
  }
}

/** For a pod that fits no node. The next attempt repeats a request that fails. */
export function* freeDevices({ client }: SchedulerState, ctx: Context, { filters }: Decision): Task<void> {
  const { deallocate, remove } = deviceRemedy(filters);
  if (deallocate !== undefined) yield* client.updateStatus(ctx, resourceClaims, { ...deallocate, status: {} });
  if (remove === undefined) return;
  const { namespace, name, finalizers = [] } = remove.metadata;
  yield* client.patch(
    ctx,
    resourceClaims,
    namespace,
    name,
    { metadata: { finalizers: finalizers.filter((one) => one !== CLAIM_FINALIZER) } },
    'merge',
  );
  yield* client.delete(ctx, resourceClaims, namespace, name);
}
