// The namespace controller: deletes the contents of a namespace that is being deleted, pods first, and then removes its
// finalizer.
// Models pkg/controller/namespace/deletion/namespaced_resources_deleter.go.
import { namespaces, type Namespace } from '../../../api/core/namespace/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { kinds } from '../../../api/registry.ts';
import { serviceUnavailable } from '../../../api/shared/errors/status-errors.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { isStored } from '../../../api/stored-version.ts';
import { isUnused } from '../../../api/unused-kinds.ts';
import { done, requeueAfter, retry, type Outcome } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import { deleteAggregated } from './namespace-aggregated.ts';
import { discoveryProblem, namespaceConditions, type Content } from './namespace-conditions.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { namespaceEmptied, namespaceKept } from './decisions.ts';

const finalizer = 'kubernetes';
/** Waits before it deletes contents, so that all API servers know that the namespace is terminating. */
const graceMs = 5000;
/** Upstream checks again after half the time that it expects pods or finalizers to need, plus a second. */
const podsWaitMs = 16_000;
const finalizersWaitMs = 8000;
const podResource = kinds.filter((kind) => kind.resource === pods.resource);
/** Deletes owned objects before their owners, so that the garbage collector has no work. Upstream's order is random. */
const ownedFirst = ['replicasets.apps', 'endpointslices.discovery.k8s.io', 'endpoints'];
const otherResources = kinds
  .filter((kind) => kind.namespaced && isStored(kind) && kind.resource !== pods.resource)
  .sort((left, right) => rank(left) - rank(right));

function rank(kind: Kind): number {
  const place = ownedFirst.indexOf(kind.resource);
  return place < 0 ? ownedFirst.length : place;
}

export const namespaceController = defineController({
  name: 'namespace-controller',
  watches: [
    watchWith(namespaces, ({ queue }: Tools) => {
      const enqueue = (namespace: Namespace, ctx: Context): void => {
        if (namespace.metadata.deletionTimestamp !== undefined) queue.addAfter(namespace.metadata.name, graceMs, ctx);
      };
      return { add: enqueue, update: (namespace, _, ctx) => enqueue(namespace, ctx) };
    }),
  ],
  workers: 10,
  // The controller sends two requests for each kind in each namespace. Models startNamespaceController, which raises
  // the limits for it.
  clientLimits: { qps: 20 * 20, burst: 100 * 30 },
  retryDelays: { firstMs: 5, maxMs: 60_000 },
  reconcile,
});

function* reconcile(tools: Tools, ctx: Context, name: string): Task<Outcome> {
  if (tools.informer(namespaces).get(name) === undefined) return done(objectGone({ kind: 'namespace', key: name }));
  const live = yield* tools.client.get(ctx, namespaces, undefined, name);
  if (!live.ok)
    return live.status.reason === 'NotFound' ? done(objectGone({ kind: 'namespace', key: name })) : retry(live.status);
  const namespace = live.value;
  if (namespace.metadata.deletionTimestamp === undefined) return done(nothingToDo);
  if (!(namespace.spec.finalizers ?? []).includes(finalizer)) return done(nothingToDo);

  // Pods are deleted first, because they may need their secrets, config maps and volumes for a clean shutdown.
  const first = yield* deleteContent(tools, ctx, name, podResource);
  if (!isEmpty(first)) return yield* wait(tools, ctx, namespace, first, { reported: emptyContent, waitMs: podsWaitMs });
  // Upstream reads the version that discovery prefers. So it needs the conversion webhook if objects are stored in
  // another one.
  const customKinds = tools.custom.catalog.customKinds.filter(
    ({ namespaced, custom }) => namespaced && custom?.isPreferred === true,
  );
  const stored = yield* deleteContent(tools, ctx, name, [...customKinds, ...otherResources]);
  const rest = yield* deleteAggregated(tools, ctx, name, stored);
  if (!isEmpty(rest)) return yield* wait(tools, ctx, namespace, rest, { reported: rest, waitMs: finalizersWaitMs });
  return yield* finalize(tools, ctx, namespace);
}

function isEmpty({ remaining, failures, undiscovered }: Content): boolean {
  return remaining.length + failures.length + undiscovered.length === 0;
}

const emptyContent: Content = { remaining: [], finalizers: [], failures: [], undiscovered: [] };

/** Deletes all objects of these kinds, and returns what remains. */
function* deleteContent(tools: Tools, ctx: Context, namespace: string, resources: readonly Kind[]): Task<Content> {
  const remaining: Content['remaining'][number][] = [];
  const failures: Status[] = [];
  const finalizers = new Map<string, number>();
  for (const kind of resources) {
    if (isUnused(tools.sim, kind)) continue;
    const deleted = yield* tools.client.deleteCollection(ctx, kind, namespace, { propagationPolicy: 'Background' });
    if (!deleted.ok) {
      // A definition may have been deleted in the meantime.
      if (deleted.status.code !== 405 && deleted.status.code !== 404) failures.push(deleted.status);
      continue;
    }
    const left = yield* tools.client.list(ctx, kind, { namespace });
    if (!left.ok) {
      failures.push(left.status);
      continue;
    }
    if (left.value.items.length > 0) remaining.push({ resource: kind.resource, count: left.value.items.length });
    for (const object of left.value.items) {
      for (const held of object.metadata.finalizers ?? []) finalizers.set(held, (finalizers.get(held) ?? 0) + 1);
    }
  }
  return {
    remaining,
    failures,
    finalizers: [...finalizers].map(([name, count]) => ({ name, count })),
    undiscovered: [],
  };
}

interface Waiting {
  /** The content that the conditions describe. */
  readonly reported: Content;
  readonly waitMs: number;
}

/** Writes the conditions with the remaining contents, and checks again later. */
function* wait(
  tools: Tools,
  ctx: Context,
  namespace: Namespace,
  content: Content,
  { reported, waitMs }: Waiting,
): Task<Outcome> {
  const { name } = namespace.metadata;
  const { remaining, finalizers, undiscovered } = content;
  const updated = yield* writeConditions(tools, ctx, namespace, reported);
  const kept = namespaceKept({
    name,
    remaining,
    finalizers,
    undiscovered,
    isReported: updated.ok && updated.value !== namespace,
  });
  if (!updated.ok) return retry(updated.status, kept);
  const [problem = content.undiscovered.length > 0 ? serviceUnavailable(discoveryProblem(content)) : undefined] =
    content.failures;
  return problem === undefined ? requeueAfter(waitMs, kept) : retry(problem, kept);
}

/** Returns `namespace` itself if its conditions are up to date. */
function* writeConditions(
  { client, sim }: Tools,
  ctx: Context,
  namespace: Namespace,
  content: Content,
): Task<Result<Namespace>> {
  const conditions = namespaceConditions(namespace.status.conditions, content, sim.clock.timestamp);
  if (conditions === undefined || conditions === namespace.status.conditions) return { ok: true, value: namespace };
  return yield* client.updateStatus(ctx, namespaces, { ...namespace, status: { ...namespace.status, conditions } });
}

/** The conditions come first, because other finalizers can keep the namespace. */
function* finalize(tools: Tools, ctx: Context, namespace: Namespace): Task<Outcome> {
  const report = namespaceEmptied({ name: namespace.metadata.name, finalizer });
  const updated = yield* writeConditions(tools, ctx, namespace, emptyContent);
  if (!updated.ok) return retry(updated.status, attempted(report));
  const { spec } = updated.value;
  const next = {
    ...updated.value,
    spec: { ...spec, finalizers: (spec.finalizers ?? []).filter((held) => held !== finalizer) },
  };
  const finalized = yield* tools.client.updateSubresource(ctx, namespaces, next, 'finalize');
  if (finalized.ok || finalized.status.reason === 'NotFound') return done(report);
  return retry(finalized.status, attempted(report));
}
