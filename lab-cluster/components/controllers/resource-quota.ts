// The resource quota controller: calculates what a namespace uses, and writes it into the status of its quotas.
// Models pkg/controller/resourcequota/resource_quota_controller.go.
import { pods } from '../../api/core/pod/kind.ts';
import { type ResourceQuota, resourceQuotas } from '../../api/core/resource-quota/kind.ts';
import { evaluatorOf, quotaMatches } from '../../api/core/resource-quota/usage/evaluators.ts';
import type { QuotaEvaluator } from '../../api/core/resource-quota/usage/quota-evaluator.ts';
import type { Kind } from '../../api/kind.ts';
import { kinds } from '../../api/registry.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { ResourceList } from '../../api/shared/quantities/resource-list.ts';
import { addLists, equalLists, maskList } from '../../api/shared/quantities/resource-sums.ts';
import { isUnknown } from '../../api/unused-kinds.ts';
import type { Informer, InformerHandlers } from '../client/informer-types.ts';
import { done } from '../client/reconcile-loop.ts';
import type { Context } from '../../base/sim/sim.ts';
import { defineController, type Tools, type Watch, watchWith } from './define-controller.ts';
import { afterWrite } from '../client/after-write.ts';
import { objectGone, upToDate } from '../client/routine-decisions.ts';
import { quotaCounted } from './decisions.ts';

const BY_NAMESPACE = 'namespace';
const RESYNC_US = 300_000_000;

/** The keys of the quotas in each namespace. Changes in a namespace without quotas then cost nothing. */
type QuotasByNamespace = Map<string, Set<string>>;

interface Counted {
  readonly kind: Kind;
  readonly evaluator: QuotaEvaluator;
}

const counted = countedKinds();

/** Counts a resource only once if it has several versions. */
function countedKinds(): readonly Counted[] {
  const byResource = new Map<string, Counted>();
  for (const kind of kinds) {
    const evaluator = evaluatorOf(kind);
    if (evaluator !== undefined && !byResource.has(kind.resource)) byResource.set(kind.resource, { kind, evaluator });
  }
  return [...byResource.values()];
}

export const resourceQuotaController = defineController<QuotasByNamespace>({
  name: 'resourcequota-controller',
  watches: [
    watchQuotas(),
    ...counted.map(({ kind, evaluator }) =>
      watchWith(kind, (tools: Tools<QuotasByNamespace>) => releaseHandlers(tools, evaluator)),
    ),
  ],
  workers: 5,
  memory: (tools) => {
    tools.informer(pods).addIndex(BY_NAMESPACE, (pod) => [pod.metadata.namespace ?? '']);
    const memory: QuotasByNamespace = new Map();
    tools.custom.follow((informer, ctx) => countCustom({ ...tools, memory }, informer, ctx));
    return memory;
  },
  started: (tools) => resync(tools),
  *reconcile(tools, ctx, key) {
    const quota = tools.informer(resourceQuotas).get(key);
    if (quota === undefined) return done(objectGone({ kind: 'quota', key }));
    const hard = quota.spec.hard ?? {};
    const used = maskList({ ...quota.status.used, ...usageOf(tools, quota) }, new Set(Object.keys(hard)));
    const { status } = quota;
    const settled =
      status.hard !== undefined &&
      status.used !== undefined &&
      equalLists(status.hard, hard) &&
      equalLists(status.used, used);
    if (settled) return done(upToDate({ kind: 'quota', key }));
    const written = yield* tools.client.updateStatus(ctx, resourceQuotas, { ...quota, status: { hard, used } });
    const report = quotaCounted({ key, used, hard });
    return afterWrite(written, report);
  },
});

function watchQuotas(): Watch<QuotasByNamespace> {
  return watchWith(resourceQuotas, ({ queue, memory }: Tools<QuotasByNamespace>) => ({
    add: (quota, ctx) => {
      const namespace = quota.metadata.namespace ?? '';
      memory.set(namespace, (memory.get(namespace) ?? new Set()).add(keyOf(quota)));
      queue.add(keyOf(quota), ctx);
    },
    // Only a changed spec needs a new count. The API server and this controller write the status.
    update: (quota, previous, ctx) => {
      if (!equalLists(quota.spec.hard, previous.spec.hard)) queue.add(keyOf(quota), ctx);
    },
    delete: (quota, ctx) => {
      const namespace = quota.metadata.namespace ?? '';
      const left = memory.get(namespace);
      left?.delete(keyOf(quota));
      if (left?.size === 0) memory.delete(namespace);
      queue.add(keyOf(quota), ctx);
    },
  }));
}

/** A quota can name a custom resource before its definition exists. */
function countCustom(tools: Tools<QuotasByNamespace>, informer: Informer, ctx: Context): void {
  const evaluator = evaluatorOf(informer.kind);
  if (evaluator === undefined) return;
  informer.handle(releaseHandlers(tools, evaluator));
  for (const quota of tools.informer(resourceQuotas).list()) {
    if (Object.keys(quota.spec.hard ?? {}).some((name) => evaluator.counts(name))) tools.queue.add(keyOf(quota), ctx);
  }
}

/** Handles objects that free quota. The API server itself charges new objects. */
function releaseHandlers(tools: Tools<QuotasByNamespace>, evaluator: QuotaEvaluator): InformerHandlers<KubeObject> {
  const enqueue = (object: KubeObject, ctx: Context): void => {
    for (const key of tools.memory.get(object.metadata.namespace ?? '') ?? []) {
      const hard = tools.informer(resourceQuotas).get(key)?.spec.hard;
      if (Object.keys(hard ?? {}).some((name) => evaluator.counts(name))) tools.queue.add(key, ctx);
    }
  };
  const { releases } = evaluator;
  if (releases === undefined) return { delete: enqueue };
  return {
    delete: enqueue,
    update: (object, previous, ctx) => {
      if (tools.memory.size > 0 && releases(object, previous, tools.sim.clock)) enqueue(object, ctx);
    },
  };
}

function usageOf(tools: Tools<QuotasByNamespace>, quota: ResourceQuota): ResourceList {
  const { namespace = '' } = quota.metadata;
  const hard = quota.spec.hard ?? {};
  const names = new Set(Object.keys(hard));
  let usage: ResourceList = {};
  for (const { kind, evaluator } of [...counted, ...countedCustom(tools, names)]) {
    const own = [...names].filter((name) => evaluator.counts(name));
    if (own.length === 0 || isUnknown(tools.sim, kind)) continue;
    usage = addLists(Object.fromEntries(own.map((name) => [name, '0'])), usage);
    for (const object of objectsIn(tools, kind, namespace)) {
      if (!quotaMatches(quota, hard, evaluator, object)) continue;
      usage = addLists(usage, maskList(evaluator.usage(object, tools.sim.clock), names));
    }
  }
  return usage;
}

function countedCustom({ custom }: Tools<QuotasByNamespace>, names: ReadonlySet<string>): readonly Counted[] {
  return [...names].flatMap((name) => {
    const kind = name.startsWith('count/') ? custom.informerOf(name.slice('count/'.length))?.kind : undefined;
    const evaluator = kind && evaluatorOf(kind);
    return kind === undefined || evaluator === undefined ? [] : [{ kind, evaluator }];
  });
}

function* objectsIn(tools: Tools<QuotasByNamespace>, kind: Kind, namespace: string): Iterable<KubeObject> {
  if (kind === pods) {
    yield* tools.informer(pods).byIndex(BY_NAMESPACE, namespace);
    return;
  }
  // Other kinds have few objects, so a full search is fast enough.
  const informer = kind.custom === undefined ? tools.informer(kind) : tools.custom.informerOf(kind.resource);
  for (const object of informer?.list() ?? []) if (object.metadata.namespace === namespace) yield object;
}

/**
 * Recalculates all quotas every five minutes, because the API server may have charged for an object that was then not
 * created.
 */
function resync(tools: Tools<QuotasByNamespace>): void {
  tools.sim.clock.after(RESYNC_US, true, () => {
    for (const quota of tools.informer(resourceQuotas).list())
      tools.queue.add(keyOf(quota), { span: 0, background: true });
    resync(tools);
  });
}
