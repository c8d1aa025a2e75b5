// The garbage collector: deletes objects whose last owner was deleted, and carries out foreground and orphaning
// deletes.
// Models pkg/controller/garbagecollector/garbagecollector.go.
import { events } from '../../../api/core/event/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { kindOf, kinds } from '../../../api/registry.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject, OwnerReference } from '../../../api/shared/object/object.ts';
import { isStored } from '../../../api/stored-version.ts';
import { isUnknown } from '../../../api/unused-kinds.ts';
import type { DeleteOptions } from '../../client/client.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';
import { done, retry, type Outcome } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { ownerRemoval } from '../shared/adoption.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import { OwnerGraph, foregroundFinalizer, orphanFinalizer, type GraphNode, type Touched } from './owner-graph.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import {
  type Collected,
  dependentDeleted,
  dependentsAwaited,
  dependentsOrphaned,
  foregroundEnded,
  kindUnknown,
  ownerAbsent,
  ownersDropped,
  ownerUnseen,
  stillOwned,
} from './decisions.ts';

/** Every kind in its stored version. Events have no owners and are numerous, so they are left out. */
const watched = kinds.filter((kind) => isStored(kind) && kind.plural !== events.plural);
const conflictTries = 5;

export const garbageCollector = defineController<OwnerGraph>({
  name: 'generic-garbage-collector',
  eventSource: 'garbage-collector-controller',
  watches: watched.map((kind) => watchWith(kind, linkHandlers)),
  workers: 20,
  // Upstream doubles the rate, because a deletion takes several requests.
  clientLimits: { qps: 40, burst: 30 },
  memory(tools) {
    const memory = new OwnerGraph();
    tools.custom.follow((informer, ctx) => {
      informer.handle(linkHandlers({ ...tools, memory }));
      const name = ({ metadata }: KubeObject): void =>
        void Object.assign(memory.get(metadata.uid) ?? {}, { collection: informer.kind.collection });
      informer.handle({ add: name });
      for (const uid of memory.ofUnknownKinds) {
        const isOfKind = (memory.get(uid)?.kind ?? informer.kind.kind) === informer.kind.kind;
        if (isOfKind && memory.ofUnknownKinds.delete(uid)) tools.queue.add(uid, ctx);
      }
    });
    return memory;
  },
  nameOf(uid, { memory }) {
    const node = memory.get(uid);
    return node === undefined ? uid : label(node);
  },
  reconcile,
});

function linkHandlers({ memory, queue }: Tools<OwnerGraph>): InformerHandlers<KubeObject> {
  const enqueue = (touched: Touched, ctx: Context): void => {
    for (const node of touched) queue.add(node.uid, ctx);
  };
  return {
    add: (object, ctx) => enqueue(memory.see(object), ctx),
    update: (object, previous, ctx) => enqueue(memory.see(object, previous), ctx),
    delete: (object, ctx) => enqueue(memory.forget(object.metadata.uid), ctx),
  };
}

// Simplified: if a reference names a version that its definition does not serve, another version is read. Upstream
// retries for ever.
function kindNamed(
  { sim, custom }: Tools<OwnerGraph>,
  { apiVersion, kind }: Pick<OwnerReference, 'apiVersion' | 'kind'>,
): Kind | undefined {
  // Upstream's REST mapper also knows each kind in lower case.
  const isNamed = (one: Kind): boolean => one.kind === kind || one.kind.toLowerCase() === kind;
  const found =
    kindOf(apiVersion, kind) ??
    custom.kinds.find((one) => isNamed(one) && apiVersion.startsWith(`${one.group}/`)) ??
    kinds.find((one) => isNamed(one) && one.apiVersion === apiVersion);
  // A server without the kind would answer that the owner does not exist.
  return found !== undefined && isUnknown(sim, found) ? undefined : found;
}

/**
 * An older API server, or one with the kind's gate off, also answers 404 for an object that etcd still has. It names no
 * object then.
 */
function isAbsent({ needs }: Kind, { reason, details }: Status): boolean {
  return reason === 'NotFound' && (needs === undefined || details?.name !== undefined);
}

function* reconcile(tools: Tools<OwnerGraph>, ctx: Context, uid: string): Task<Outcome> {
  const node = tools.memory.get(uid);
  if (node === undefined) return done(nothingToDo);
  if (node.orphaning) return yield* orphanDependents(tools, ctx, node);
  if (node.beingDeleted && !node.deletingDependents) return done(nothingToDo);
  const kind = kindNamed(tools, node);
  // Simplified: an owner of an unknown kind counts as existing.
  if (kind === undefined) {
    tools.memory.ofUnknownKinds.add(uid);
    return done(kindUnknown(node.kind));
  }
  const live = yield* tools.client.get(ctx, kind, node.namespace, node.name);
  if (!live.ok && !isAbsent(kind, live.status)) return retry(live.status);
  if (!live.ok || live.value.metadata.uid !== node.uid) {
    for (const touched of tools.memory.forget(node.uid)) tools.queue.add(touched.uid, ctx);
    return done(ownerAbsent(factsOf(node)));
  }
  if (node.virtual) return done(ownerUnseen(factsOf(node)));
  if (node.deletingDependents) return yield* deleteDependents(tools, ctx, kind, node);
  return yield* collectIfUnowned(tools, ctx, kind, node, live.value);
}

interface Owners {
  readonly solid: readonly OwnerReference[];
  readonly gone: readonly OwnerReference[];
  /** Owners that are being deleted and wait for their dependents. */
  readonly waiting: readonly OwnerReference[];
}

/** Deletes the object if all its owners were deleted. */
function* collectIfUnowned(
  tools: Tools<OwnerGraph>,
  ctx: Context,
  kind: Kind,
  node: GraphNode,
  live: KubeObject,
): Task<Outcome> {
  const references = live.metadata.ownerReferences ?? [];
  if (references.length === 0) return done(nothingToDo);
  const owners = yield* classify(tools, ctx, node, references);
  if (!owners.ok) return retry(owners.status);
  const { solid, gone, waiting } = owners.value;
  const object = factsOf(node);
  const lost = [...gone, ...waiting];
  if (solid.length > 0) {
    if (lost.length === 0) return done(stillOwned(solid));
    const patched = yield* removeOwners(
      tools,
      ctx,
      kind,
      node,
      lost.map((owner) => owner.uid),
    );
    const report = ownersDropped({ object, solid, lost });
    return patched.ok || patched.status.reason === 'NotFound' ? done(report) : retry(patched.status, attempted(report));
  }
  const report = dependentDeleted({ object, owners: references, isForeground: waiting.length > 0 });
  if (waiting.length > 0 && node.dependents.size > 0) {
    const unblocked = yield* breakCycle(tools, ctx, kind, node, live);
    if (!unblocked.ok) return deletedOutcome(unblocked, report);
    const deleted = yield* tools.client.delete(ctx, kind, node.namespace, node.name, {
      preconditions: { uid: node.uid, resourceVersion: unblocked.value.metadata.resourceVersion },
      propagationPolicy: 'Foreground',
    });
    return deletedOutcome(deleted, report);
  }
  const propagationPolicy = policyOf(live);
  const deleted = yield* deleteAsSeen(tools, ctx, kind, node, live, propagationPolicy);
  return deletedOutcome(deleted, report);
}

/** Objects that own each other would wait for each other for ever, so this one stops blocking its owners. */
function* breakCycle(
  { client }: Tools<OwnerGraph>,
  ctx: Context,
  kind: Kind,
  node: GraphNode,
  live: KubeObject,
): Task<Result<KubeObject>> {
  if (![...node.dependents].some(({ deletingDependents }) => deletingDependents)) return { ok: true, value: live };
  const ownerReferences = node.owners.map((owner) =>
    owner.blockOwnerDeletion === true ? { ...owner, blockOwnerDeletion: false } : owner,
  );
  return yield* client.patch(
    ctx,
    kind,
    node.namespace,
    node.name,
    { metadata: { uid: node.uid, ownerReferences } },
    kind.custom === undefined ? 'strategic' : 'merge',
  );
}

/** Custom resources have no strategic merge patch, so their whole list is replaced. */
function* removeOwners(
  { client }: Tools<OwnerGraph>,
  ctx: Context,
  kind: Kind,
  { namespace, name, uid }: GraphNode,
  owners: readonly string[],
): Task<Result<KubeObject>> {
  if (kind.custom === undefined)
    return yield* client.patch(ctx, kind, namespace, name, ownerRemoval(uid, owners), 'strategic');
  const live = yield* client.get(ctx, kind, namespace, name);
  if (!live.ok) return live;
  const { resourceVersion, ownerReferences = [] } = live.value.metadata;
  const metadata = { resourceVersion, ownerReferences: ownerReferences.filter((owner) => !owners.includes(owner.uid)) };
  return yield* client.patch(ctx, kind, namespace, name, { metadata }, 'merge');
}

/** If the object's finalizers show how a client wanted to delete it, the collector uses the same policy. */
function policyOf({ metadata: { finalizers = [] } }: KubeObject): 'Orphan' | 'Foreground' | 'Background' {
  if (finalizers.includes(orphanFinalizer)) return 'Orphan';
  return finalizers.includes(foregroundFinalizer) ? 'Foreground' : 'Background';
}

function deletedOutcome(deleted: Result<KubeObject>, report: Decision): Outcome {
  if (deleted.ok) return done(report);
  return deleted.status.reason === 'NotFound' ? done(attempted(report)) : retry(deleted.status, attempted(report));
}

/** Deletes the version that was checked. If the object has changed since but has the same owners, deletes it too. */
function* deleteAsSeen(
  tools: Tools<OwnerGraph>,
  ctx: Context,
  kind: Kind,
  node: GraphNode,
  live: KubeObject,
  propagationPolicy: NonNullable<DeleteOptions['propagationPolicy']>,
): Task<Result<KubeObject>> {
  const { uid, resourceVersion } = live.metadata;
  const exact = { preconditions: { uid, resourceVersion }, propagationPolicy };
  const deleted = yield* tools.client.delete(ctx, kind, node.namespace, node.name, exact);
  if (deleted.ok || deleted.status.reason !== 'Conflict') return deleted;
  const fresh = yield* tools.client.get(ctx, kind, node.namespace, node.name);
  if (!fresh.ok) return fresh;
  const owners = (object: KubeObject): string =>
    (object.metadata.ownerReferences ?? []).map((owner) => owner.uid).join();
  if (fresh.value.metadata.uid !== uid || owners(fresh.value) !== owners(live)) return deleted;
  return yield* tools.client.delete(ctx, kind, node.namespace, node.name, {
    preconditions: { uid },
    propagationPolicy,
  });
}

function* classify(
  tools: Tools<OwnerGraph>,
  ctx: Context,
  node: GraphNode,
  references: readonly OwnerReference[],
): Task<Result<Owners>> {
  const solid: OwnerReference[] = [];
  const gone: OwnerReference[] = [];
  const waiting: OwnerReference[] = [];
  for (const reference of references) {
    const kind = kindNamed(tools, reference);
    // An object without a namespace cannot name the namespace of its owner, so it is never collected.
    const isUnresolvable = kind?.namespaced === true && node.namespace === undefined;
    if (!isUnresolvable && tools.memory.isAbsent(reference.uid)) {
      gone.push(reference);
      continue;
    }
    const isElsewhere = tools.memory.isElsewhere(reference, node);
    if (isElsewhere) reportNamespace(tools, ctx, node, reference);
    if (kind === undefined || isUnresolvable) {
      solid.push(reference);
      continue;
    }
    const owner = yield* tools.client.get(ctx, kind, kind.namespaced ? node.namespace : undefined, reference.name);
    if (!owner.ok && !isAbsent(kind, owner.status)) return owner;
    if (!owner.ok || owner.value.metadata.uid !== reference.uid) {
      if (!isElsewhere) tools.memory.markAbsent(reference.uid);
      gone.push(reference);
    } else {
      const { deletionTimestamp, finalizers = [] } = owner.value.metadata;
      const foreground = deletionTimestamp !== undefined && finalizers.includes(foregroundFinalizer);
      (foreground ? waiting : solid).push(reference);
    }
  }
  return { ok: true, value: { solid, gone, waiting } };
}

function reportNamespace({ recorder }: Tools<OwnerGraph>, ctx: Context, node: GraphNode, owner: OwnerReference): void {
  const { apiVersion, kind, namespace, name, uid } = node;
  const subject = { apiVersion, kind, metadata: { name, uid, ...(namespace !== undefined && { namespace }) } };
  const reference = `[${owner.apiVersion}/${owner.kind}, namespace: ${namespace ?? ''}, name: ${owner.name}, uid: ${owner.uid}]`;
  recorder.event(
    ctx,
    subject,
    'Warning',
    'OwnerRefInvalidNamespace',
    `ownerRef ${reference} does not exist in namespace "${namespace ?? ''}"`,
  );
}

/**
 * Carries out a foreground delete: the graph has queued the dependents, and the object loses its finalizer after the
 * last one.
 */
function* deleteDependents(tools: Tools<OwnerGraph>, ctx: Context, kind: Kind, node: GraphNode): Task<Outcome> {
  const { size } = node.blockers;
  if (size > 0) {
    return done(dependentsAwaited({ object: factsOf(node), dependents: size }));
  }
  const problem = yield* removeFinalizer(tools, ctx, kind, node, foregroundFinalizer);
  const report = foregroundEnded(factsOf(node));
  return problem === undefined ? done(report) : retry(problem, attempted(report));
}

/** Carries out an orphaning delete: the dependents lose their owner reference and continue to exist. */
function* orphanDependents(tools: Tools<OwnerGraph>, ctx: Context, node: GraphNode): Task<Outcome> {
  const [first] = node.dependents;
  const report = dependentsOrphaned({
    object: factsOf(node),
    dependents: node.dependents.size,
    first: first && factsOf(first),
  });
  for (const dependent of [...node.dependents]) {
    const kind = kindNamed(tools, dependent);
    if (kind === undefined) continue;
    const patched = yield* removeOwners(tools, ctx, kind, dependent, [node.uid]);
    if (!patched.ok && patched.status.reason !== 'NotFound' && patched.status.reason !== 'Invalid')
      return retry(patched.status, attempted(report));
  }
  const kind = kindNamed(tools, node);
  const problem = kind === undefined ? undefined : yield* removeFinalizer(tools, ctx, kind, node, orphanFinalizer);
  return problem === undefined ? done(report) : retry(problem, attempted(report));
}

function* removeFinalizer(
  tools: Tools<OwnerGraph>,
  ctx: Context,
  kind: Kind,
  node: GraphNode,
  finalizer: string,
): Task<Status | undefined> {
  let conflict: Status | undefined;
  for (let attempt = 0; attempt < conflictTries; attempt++) {
    const live = yield* tools.client.get(ctx, kind, node.namespace, node.name);
    if (!live.ok) return live.status.reason === 'NotFound' ? undefined : live.status;
    const { resourceVersion, finalizers = [] } = live.value.metadata;
    if (!finalizers.includes(finalizer)) return undefined;
    const left = finalizers.filter((one) => one !== finalizer);
    const change = { metadata: { resourceVersion, finalizers: left.length === 0 ? null : left } };
    const patched = yield* tools.client.patch(ctx, kind, node.namespace, node.name, change, 'merge');
    if (patched.ok || patched.status.reason === 'NotFound') return undefined;
    if (patched.status.reason !== 'Conflict') return patched.status;
    conflict = patched.status;
  }
  return conflict;
}

function label({ apiVersion, kind, collection, namespace, name }: GraphNode): string {
  const plural = collection ?? kindOf(apiVersion, kind)?.plural ?? kind;
  return namespace === undefined ? `${plural}/${name}` : `${plural}/${namespace}/${name}`;
}

/** A copy, because the trace must not keep the graph alive. */
function factsOf({ kind, name, uid }: GraphNode): Collected {
  return { kind, name, uid };
}
