// The namespace controller: deletes the contents of a namespace that is being deleted, pods first, and then removes its finalizer.
// Models pkg/controller/namespace/deletion/namespaced_resources_deleter.go.
import { namespaces, type Namespace } from '../api/core/namespace/kind.ts';
import { pods } from '../api/core/pod/kind.ts';
import type { Kind } from '../api/kind.ts';
import { kinds } from '../api/registry.ts';
import { serviceUnavailable } from '../api/shared/errors/status-errors.ts';
import type { Status } from '../api/shared/errors/status.ts';
import { isStored } from '../api/stored-version.ts';
import { done, requeueAfter, retry, type Outcome } from '../client/reconcile-loop.ts';
import type { Context, Task } from '../sim/sim.ts';
import { defineController, watchWith, type Tools } from './define-controller.ts';
import { deleteAggregated } from './namespace-aggregated.ts';
import { discoveryProblem, namespaceConditions, type Content } from './namespace-conditions.ts';
import { counted, listed } from './trace-texts.ts';

const finalizer = 'kubernetes';
/** Waits before it deletes contents, so that all API servers know that the namespace is terminating. */
const graceMs = 5000;
const podGraceSeconds = 30;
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
  // The controller sends two requests for each kind in each namespace. Models startNamespaceController, which raises the limits for it.
  clientLimits: { qps: 20 * 20, burst: 100 * 30 },
  reconcile,
});

function* reconcile(tools: Tools, ctx: Context, name: string): Task<Outcome> {
  if (tools.informer(namespaces).get(name) === undefined) return done({ saw: `namespace ${name} is gone`, decided: 'nothing to do' });
  const live = yield* tools.client.get(ctx, namespaces, undefined, name);
  if (!live.ok) return live.status.reason === 'NotFound' ? done({ saw: `namespace ${name} is gone` }) : retry(live.status);
  const namespace = live.value;
  if (namespace.metadata.deletionTimestamp === undefined)
    return done({ saw: `namespace ${name} is not being deleted`, decided: 'nothing to do' });
  if (!(namespace.spec.finalizers ?? []).includes(finalizer))
    return done({ saw: `namespace ${name} has no finalizer`, decided: 'nothing to do' });

  // Pods are deleted first, because they may need their secrets, config maps and volumes for a clean shutdown.
  const first = yield* deleteContent(tools, ctx, name, podResource);
  if (first.remaining.length > 0 || first.failures.length > 0) return yield* wait(tools, ctx, namespace, first, emptyContent);
  const stored = yield* deleteContent(tools, ctx, name, [...tools.custom.kinds.filter((kind) => kind.namespaced), ...otherResources]);
  const rest = yield* deleteAggregated(tools, ctx, name, stored);
  if (rest.remaining.length + rest.failures.length + rest.undiscovered.length > 0) return yield* wait(tools, ctx, namespace, rest, rest);
  return yield* finalize(tools, ctx, namespace);
}

const emptyContent: Content = { remaining: [], finalizers: [], failures: [], undiscovered: [] };

/** Deletes all objects of these kinds, and returns what remains. */
function* deleteContent(tools: Tools, ctx: Context, namespace: string, resources: readonly Kind[]): Task<Content> {
  const remaining: Content['remaining'][number][] = [];
  const failures: Status[] = [];
  const finalizers = new Map<string, number>();
  for (const kind of resources) {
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
  return { remaining, failures, finalizers: [...finalizers].map(([name, count]) => ({ name, count })), undiscovered: [] };
}

/** Writes the conditions with the remaining contents, and checks again later. `reported` is the content that they describe. */
function* wait(tools: Tools, ctx: Context, namespace: Namespace, content: Content, reported: Content): Task<Outcome> {
  const { name } = namespace.metadata;
  const conditions = namespaceConditions(namespace.status.conditions, reported, tools.sim.clock.timestamp);
  const isAway = content.undiscovered.length > 0;
  const ofServers = {
    saw: `the server of ${listed(content.undiscovered)} does not answer, and may still have objects in namespace ${name}`,
    decided: 'keep the namespace and ask again',
  };
  const ofObjects = {
    saw: `namespace ${name} still has ${listed(content.remaining.map(({ resource, count }) => `${counted(count, 'object')} of ${resource}`))}`,
    decided: 'delete them and check again',
  };
  const report = isAway ? ofServers : ofObjects;
  let wrote = '';
  if (conditions !== undefined && conditions !== namespace.status.conditions) {
    const updated = yield* tools.client.updateStatus(ctx, namespaces, { ...namespace, status: { ...namespace.status, conditions } });
    if (!updated.ok) return retry(updated.status, report);
    wrote = `conditions of ${name}`;
  }
  const [problem = isAway ? serviceUnavailable(discoveryProblem(content)) : undefined] = content.failures;
  if (problem !== undefined) return retry(problem, { ...report, wrote });
  return requeueAfter((podGraceSeconds / 2 + 1) * 1000, { ...report, wrote });
}

function* finalize(tools: Tools, ctx: Context, namespace: Namespace): Task<Outcome> {
  const { name } = namespace.metadata;
  const finalizers = (namespace.spec.finalizers ?? []).filter((held) => held !== finalizer);
  const report = { saw: `namespace ${name} is empty`, decided: 'remove its finalizer' };
  const next = { ...namespace, spec: { ...namespace.spec, finalizers } };
  const finalized = yield* tools.client.updateSubresource(ctx, namespaces, next, 'finalize');
  if (finalized.ok || finalized.status.reason === 'NotFound') return done({ ...report, wrote: `removed finalizer ${finalizer}` });
  return retry(finalized.status, report);
}
