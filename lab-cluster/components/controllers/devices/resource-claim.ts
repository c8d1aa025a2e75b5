// The ResourceClaim controller: creates the claims of pods from templates, and frees their devices when the pods are
// done.
// Models pkg/controller/resourceclaim/controller.go.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { PodResourceClaim } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import {
  CLAIM_FINALIZER,
  isPodConsumer,
  isReservedFor,
  resourceClaimKeys,
  resourceClaimName,
  usesDevices,
  withReservation,
} from '../../../api/resource/pod-claims.ts';
import { resourceClaimTemplates } from '../../../api/resource/resource-claim-template/kind.ts';
import { resourceClaims } from '../../../api/resource/resource-claim/kind.ts';
import { allocatedDevices, type ClaimConsumer, type ResourceClaim } from '../../../api/resource/types.ts';
import { controllerIn, controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import { defineController, type Tools, watchFor, watchWith } from '../define-controller.ts';
import { controllerReference } from '../shared/adoption.ts';
import { withoutFinalizer } from '../shared/finalizer.ts';
import { afterWrite } from '../../client/after-write.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import {
  deviceClaimDeleted,
  deviceClaimsCreated,
  deviceClaimsReserved,
  devicesAwaited,
  devicesFreed,
  reservationsRemoved,
} from './decisions.ts';

interface Memory {
  /** New claims that the informer does not show yet, by `entryKey`. */
  readonly created: Map<string, ResourceClaim>;
  /** The keys of pods that lack a template, or that have a node before their claims have devices. */
  readonly waiting: Set<string>;
}

const ENTRY_NAME = 'resource.kubernetes.io/pod-claim-name';
const BY_ENTRY = 'entry of pod';
const MAX_PREFIX = 57;
const POD = 'pods/';
const CLAIM = 'resourceclaims/';

export const resourceClaimController = defineController<Memory>({
  name: 'resource-claim-controller',
  needs: 'DynamicResourceAllocation',
  eventSource: 'resource_claim',
  role: {
    plain: 'It creates ResourceClaims for pods from their templates, and frees the devices when the pods are done.',
    port: 'Orders special gear for each crate that needs it, and returns it afterwards.',
    office: 'Books special equipment for a piece of work, and returns it afterwards.',
  },
  watches: [
    watchWith(pods, (tools: Tools<Memory>) => {
      const freeClaims = (pod: Pod, ctx: Context): void => {
        if (!usesDevices(pod)) return;
        tools.memory.waiting.delete(keyOf(pod));
        for (const key of resourceClaimKeys(pod)) tools.queue.add(CLAIM + key, ctx);
      };
      const see = (pod: Pod, ctx: Context): void => {
        if (!usesDevices(pod)) return;
        if (isDone(pod)) freeClaims(pod, ctx);
        else if (lackingEntries(tools, pod).length + unreservedKeys(tools, pod).length > 0)
          tools.queue.add(POD + keyOf(pod), ctx);
      };
      return { add: see, update: (pod, _, ctx) => see(pod, ctx), delete: freeClaims };
    }),
    watchFor(resourceClaims, (claim, tools: Tools<Memory>) => {
      tools.memory.created.delete(entryKey(claim));
      const key = keyOf(claim);
      const owner = tools.informer(resourceClaims).get(key) === undefined ? ownerPod(tools, claim) : undefined;
      const users = waitingPods(tools).filter((pod) => resourceClaimKeys(pod).includes(key));
      return [CLAIM + key, ...[...users, ...(owner ? [owner] : [])].map((pod) => POD + keyOf(pod))];
    }),
    watchFor(resourceClaimTemplates, (_, tools: Tools<Memory>) => waitingPods(tools).map((pod) => POD + keyOf(pod))),
  ],
  memory(tools) {
    tools.informer(resourceClaims).addIndex(BY_ENTRY, (claim) => [entryKey(claim)]);
    return { created: new Map(), waiting: new Set() };
  },
  nameOf: (key) => key,
  reconcile: (tools, ctx, key) =>
    key.startsWith(POD) ? equipPod(tools, ctx, key.slice(POD.length)) : freeClaim(tools, ctx, key.slice(CLAIM.length)),
});

function entryKey(claim: ResourceClaim): string {
  return `${controllerOf(claim)?.uid}/${claim.metadata.annotations?.[ENTRY_NAME]}`;
}

function waitingPods(tools: Tools<Memory>): readonly Pod[] {
  return [...tools.memory.waiting].flatMap((key) => tools.informer(pods).get(key) ?? []);
}

function ownerPod(tools: Tools<Memory>, claim: ResourceClaim): Pod | undefined {
  return controllerIn(tools.informer(pods), pods, claim);
}

function isDone(pod: Pod): boolean {
  return isPodTerminal(pod) || (pod.metadata.deletionTimestamp !== undefined && !pod.spec.nodeName);
}

function generatedClaim(tools: Tools<Memory>, pod: Pod, { name }: PodResourceClaim): ResourceClaim | undefined {
  const key = `${pod.metadata.uid}/${name}`;
  return tools.informer(resourceClaims).byIndex(BY_ENTRY, key)[0] ?? tools.memory.created.get(key);
}

function lackingEntries(tools: Tools<Memory>, pod: Pod): readonly PodResourceClaim[] {
  return (pod.spec.resourceClaims ?? []).filter(
    (entry) =>
      resourceClaimName(pod, entry) !==
      (entry.resourceClaimName ?? generatedClaim(tools, pod, entry)?.metadata.name ?? ''),
  );
}

/** A pod that was created with a node has bypassed the scheduler, which reserves claims. */
function unreservedKeys(tools: Tools<Memory>, pod: Pod): readonly string[] {
  const isOpen = (claim: ResourceClaim | undefined): boolean => claim === undefined || !isReservedFor(claim, pod);
  return pod.spec.nodeName
    ? resourceClaimKeys(pod).filter((key) => isOpen(tools.informer(resourceClaims).get(key)))
    : [];
}

function* equipPod(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const { client, memory } = tools;
  const pod = tools.informer(pods).get(key);
  memory.waiting.delete(key);
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined || isDone(pod)) return done(nothingToDo);
  const { namespace, name, uid } = pod.metadata;
  const resourceClaimStatuses: PodResourceClaim[] = [];
  for (const entry of lackingEntries(tools, pod)) {
    const claim = generatedClaim(tools, pod, entry) ?? (yield* claimFromTemplate(tools, ctx, pod, entry));
    if (typeof claim === 'string') {
      memory.waiting.add(key);
      tools.recorder.event(
        ctx,
        pod,
        'Warning',
        'FailedResourceClaimCreation',
        `PodResourceClaim ${entry.name}: ${claim}`,
      );
      return retry(claim);
    }
    resourceClaimStatuses.push({ name: entry.name, resourceClaimName: claim.metadata.name });
  }
  if (resourceClaimStatuses.length === 0) return yield* reserveClaims(tools, ctx, pod);
  const patched = yield* client.patch(
    ctx,
    pods,
    namespace,
    name,
    { metadata: { uid }, status: { resourceClaimStatuses } },
    'strategic',
    'status',
  );
  const report = deviceClaimsCreated({
    pod: name,
    claims: resourceClaimStatuses.map((entry) => entry.resourceClaimName ?? ''),
  });
  return afterWrite(patched, report);
}

/** A text is an error. */
function* claimFromTemplate(
  tools: Tools<Memory>,
  ctx: Context,
  pod: Pod,
  { name, resourceClaimTemplateName: source }: PodResourceClaim,
): Task<ResourceClaim | string> {
  const { namespace = '' } = pod.metadata;
  const template = tools.informer(resourceClaimTemplates).get(`${namespace}/${source}`)?.spec;
  if (template === undefined)
    return `resource claim template "${source}": resourceclaimtemplate.resource.k8s.io "${source}" not found`;
  const whole = `${pod.metadata.name}-${name}-`;
  const generateName =
    whole.length <= MAX_PREFIX
      ? whole
      : [pod.metadata.name, name].map((part) => part.slice(0, (part.length * MAX_PREFIX) / whole.length)).join('-');
  const annotations = { ...template.metadata?.annotations, [ENTRY_NAME]: name };
  const { blockOwnerDeletion: _, ...loose } = controllerReference(pod);
  const owner = releaseOf(tools.sim).has('ClaimsDoNotBlockPodDeletion') ? loose : controllerReference(pod);
  const metadata = { ...template.metadata, generateName, namespace, annotations, ownerReferences: [owner] };
  const created = yield* tools.client.create(ctx, resourceClaims, {
    apiVersion: resourceClaims.apiVersion,
    kind: resourceClaims.kind,
    metadata,
    spec: template.spec,
  });
  if (!created.ok) return `create ResourceClaim : ${created.status.message}`;
  if (tools.informer(resourceClaims).get(keyOf(created.value)) === undefined)
    tools.memory.created.set(entryKey(created.value), created.value);
  return created.value;
}

function* reserveClaims(tools: Tools<Memory>, ctx: Context, pod: Pod): Task<Outcome> {
  const keys = unreservedKeys(tools, pod);
  for (const key of keys) {
    const claim = tools.informer(resourceClaims).get(key);
    if (claim?.status.allocation === undefined) {
      tools.memory.waiting.add(keyOf(pod));
      return done(devicesAwaited(key));
    }
    const written = yield* tools.client.updateStatus(ctx, resourceClaims, withReservation(claim, pod));
    if (!written.ok) return retry(written.status);
  }
  return done(keys.length === 0 ? nothingToDo : deviceClaimsReserved(keys));
}

/** A generated claim is deleted in the pass after it has lost its devices. */
function* freeClaim(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const { client } = tools;
  const claim = tools.informer(resourceClaims).get(key);
  if (claim === undefined) return done(objectGone({ kind: 'claim', key }));
  const { namespace, name, finalizers = [], deletionTimestamp } = claim.metadata;
  const reservedFor: ClaimConsumer[] = [];
  for (const consumer of claim.status.reservedFor ?? []) {
    const known = tools.informer(pods).get(`${namespace}/${consumer.name}`);
    // The informer may not have a new pod yet.
    const live =
      isPodConsumer(consumer) && known?.metadata.uid !== consumer.uid
        ? yield* client.get(ctx, pods, namespace, consumer.name)
        : undefined;
    if (live?.ok === false && live.status.reason !== 'NotFound') return retry(live.status);
    const pod = live?.ok === true ? live.value : known;
    if (!isPodConsumer(consumer) || (pod?.metadata.uid === consumer.uid && !isDone(pod))) reservedFor.push(consumer);
  }
  const hasLostPod = reservedFor.length < (claim.status.reservedFor?.length ?? 0);
  if (
    reservedFor.length === 0 &&
    finalizers.includes(CLAIM_FINALIZER) &&
    (hasLostPod || deletionTimestamp !== undefined)
  )
    return yield* deallocate(tools, ctx, claim);
  if (hasLostPod) {
    const written = yield* client.updateStatus(ctx, resourceClaims, {
      ...claim,
      status: { ...claim.status, reservedFor },
    });
    return written.ok ? done(reservationsRemoved({ name, users: reservedFor.length })) : retry(written.status);
  }
  const owner = ownerPod(tools, claim);
  if (reservedFor.length > 0 || owner === undefined || !isDone(owner) || deletionTimestamp !== undefined)
    return done(nothingToDo);
  const deleted = yield* client.delete(ctx, resourceClaims, namespace, name);
  return deleted.ok || deleted.status.reason === 'NotFound' ? done(deviceClaimDeleted(name)) : retry(deleted.status);
}

function* deallocate({ client }: Tools<Memory>, ctx: Context, claim: ResourceClaim): Task<Outcome> {
  const { name } = claim.metadata;
  const cleared = yield* client.updateStatus(ctx, resourceClaims, { ...claim, status: {} });
  const written = cleared.ok
    ? yield* client.update(ctx, resourceClaims, withoutFinalizer(cleared.value, CLAIM_FINALIZER))
    : cleared;
  return afterWrite(written, devicesFreed({ name, devices: allocatedDevices(claim).length }));
}
