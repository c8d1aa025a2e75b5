// ResourceQuota: rejects requests that exceed a namespace's quota. It records allowed usage in the quota before the
// object is stored.
// Models apiserver/pkg/admission/plugin/resourcequota.
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import { type ResourceQuota, resourceQuotas } from '../../../api/core/resource-quota/kind.ts';
import { pathOf } from '../../../api/kind.ts';
import { compareQuantities } from '../../../api/shared/quantities/quantity.ts';
import { evaluatorOf, quotaMatches } from '../../../api/core/resource-quota/usage/evaluators.ts';
import type { QuotaEvaluator } from '../../../api/core/resource-quota/usage/quota-evaluator.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { addLists, maskList, subtractLists } from '../../../api/shared/quantities/resource-sums.ts';
import type { ResourceList } from '../../../api/shared/quantities/resource-list.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { Now, Task } from '../../../base/sim/sim.ts';
import { Signal } from '../../../base/sim/task.ts';
import { everything } from '../storage/matcher.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import type { AdmissionEnv, AdmissionPlugin, AdmissionRequest } from './plugin.ts';
import { ruleSource } from './decisions.ts';

/** How often the plugin tries to write a quota's status, which the quota controller also writes. */
const ATTEMPTS = 4;

export const resourceQuota: AdmissionPlugin = {
  name: 'ResourceQuota',
  handles: ({ kind, operation, subresource, object, oldObject }) => {
    const evaluator = evaluatorOf(kind);
    if (evaluator?.charges(operation, subresource) === true) return true;
    return (
      operation === 'UPDATE' &&
      subresource === undefined &&
      oldObject !== undefined &&
      evaluator?.changesScope?.(object, oldObject) === true
    );
  },
  reserve: (request, env) => {
    const quotas = env.cache.of(resourceQuotas);
    const evaluator = evaluatorOf(request.kind);
    if (quotas.size === 0 || evaluator === undefined) return undefined;
    const known = quotas.list(request.namespace, everything);
    if (!known.some((quota) => quotaMatches(quota, quota.status.hard, evaluator, request.object))) return undefined;
    return charge(request, env, evaluator);
  },
};

/** State of one API server: namespaces with a charge in progress, and quotas that are newer than those in the cache. */
interface Ledger {
  readonly busy: Set<string>;
  readonly freed: Signal;
  readonly newest: Map<string, ResourceQuota>;
}

const ledgers = new WeakMap<WatchCache, Ledger>();

function ledgerOf({ cache }: AdmissionEnv): Ledger {
  let ledger = ledgers.get(cache);
  if (ledger === undefined) {
    ledger = { busy: new Set(), freed: new Signal(), newest: new Map() };
    ledgers.set(cache, ledger);
  }
  return ledger;
}

/**
 * Charges one request at a time in each namespace, like upstream's workers. So two requests cannot use the same
 * remaining quota.
 */
function* charge(request: AdmissionRequest, env: AdmissionEnv, evaluator: QuotaEvaluator): Task<Status | undefined> {
  const ledger = ledgerOf(env);
  const namespace = request.namespace ?? '';
  while (ledger.busy.has(namespace)) yield* ledger.freed.wait();
  ledger.busy.add(namespace);
  const refused = yield* chargeAlone(request, env, evaluator, ledger);
  ledger.busy.delete(namespace);
  ledger.freed.wake();
  return refused;
}

function* chargeAlone(
  request: AdmissionRequest,
  env: AdmissionEnv,
  evaluator: QuotaEvaluator,
  ledger: Ledger,
): Task<Status | undefined> {
  let pending: ReadonlySet<string> | undefined;
  for (let attempt = 1; ; attempt++) {
    const quotas = newestQuotas(request.namespace, env, ledger).filter(
      ({ metadata }) => pending?.has(metadata.name) ?? true,
    );
    const checked = checkRequest(request, quotas, evaluator, env);
    if (!checked.ok) return checked.status;
    if (request.dryRun) return undefined;
    const failed = new Set<string>();
    let last: Status | undefined;
    for (const quota of checked.value) {
      const status = yield* writeStatus(quota, env, ledger);
      if (status === undefined) continue;
      last = status;
      failed.add(quota.metadata.name);
    }
    if (last === undefined) return undefined;
    if (attempt === ATTEMPTS) return last;
    pending = failed;
  }
}

/** The cache may not yet contain the latest writes of this server. */
function newestQuotas(
  namespace: string | undefined,
  { cache }: AdmissionEnv,
  ledger: Ledger,
): readonly ResourceQuota[] {
  return cache
    .of(resourceQuotas)
    .list(namespace, everything)
    .map((quota) => {
      const written = ledger.newest.get(quota.metadata.uid);
      if (written === undefined) return quota;
      if (Number(written.metadata.resourceVersion) > Number(quota.metadata.resourceVersion)) return written;
      ledger.newest.delete(quota.metadata.uid);
      return quota;
    });
}

function* writeStatus(quota: ResourceQuota, env: AdmissionEnv, ledger: Ledger): Task<Status | undefined> {
  const { namespace, name, uid } = quota.metadata;
  const headers = { 'user-agent': 'kube-apiserver' };
  const path = pathOf(resourceQuotas, namespace, name);
  const write: ApiRequest = { method: 'PUT', path: `${path}/status`, headers, body: quota };
  const written = yield* env.ask(write, env.ctx);
  if (written.code === 200) {
    ledger.newest.set(uid, written.body as ResourceQuota);
    return undefined;
  }
  const read = yield* env.ask({ method: 'GET', path, headers }, env.ctx);
  if (read.code === 200) ledger.newest.set(uid, read.body as ResourceQuota);
  return written.body as Status;
}

/** Returns the quotas with the new usage, or the error of the first quota that is exceeded. Models CheckRequest. */
function checkRequest(
  request: AdmissionRequest,
  quotas: readonly ResourceQuota[],
  evaluator: QuotaEvaluator,
  now: Now,
): Result<readonly ResourceQuota[]> {
  const { object } = request;
  const refuse = (why: string): Result<never> => ({
    ok: false,
    status: forbiddenStatus(request.kind, request.name, why),
  });
  const concerned = quotas.filter((quota) => quotaMatches(quota, quota.status.hard, evaluator, object));
  for (const quota of concerned) {
    const { metadata, status } = quota;
    const limited = Object.keys(status.hard ?? {}).filter((name) => evaluator.counts(name));
    const objection = evaluator.objection?.(object, limited);
    if (objection !== undefined) {
      request.detail.objection = { type: 'quotaUncounted', by: ruleSource(quota) };
      return refuse(`failed quota: ${metadata.name}: ${objection}`);
    }
    if (limited.some((name) => status.used?.[name] === undefined)) {
      return refuse(`status unknown for quota: ${metadata.name}, resources: ${limited.sort().join(',')}`);
    }
  }
  const usage = evaluator.usage(object, now);
  const negative = Object.keys(usage).filter((name) => compareQuantities(usage[name] ?? '0', '0') < 0);
  if (negative.length > 0) return refuse(`quota usage is negative for resource(s): ${negative.sort().join(',')}`);
  const { oldObject } = request;
  const all = positive(usage);
  const more = oldObject === undefined ? all : positive(subtractLists(usage, evaluator.usage(oldObject, now)));
  const charged: ResourceQuota[] = [];
  for (const quota of concerned) {
    const { hard = {}, used = {} } = quota.status;
    // An update can bring an object under a quota that did not count it before. Then its whole usage is charged.
    const isKnown = oldObject !== undefined && quotaMatches(quota, hard, evaluator, oldObject);
    const asked = maskList(isKnown ? more : all, new Set(Object.keys(hard)));
    if (Object.keys(asked).length === 0) continue;
    const next = addLists(used, asked);
    const exceeded = new Set(
      Object.keys(asked).filter((name) => compareQuantities(next[name] ?? '0', hard[name] ?? '0') > 0),
    );
    const [resource = ''] = exceeded.size > 0 ? exceeded : Object.keys(asked);
    const limit = { by: ruleSource(quota), resource, hard: hard[resource] ?? '0' };
    if (exceeded.size > 0) {
      request.detail.objection = {
        type: 'quotaExceeded',
        ...limit,
        used: used[resource] ?? '0',
        asked: asked[resource] ?? '0',
      };
      const parts = [asked, used, hard].map((list) => printList(maskList(list, exceeded)));
      return refuse(
        `exceeded quota: ${quota.metadata.name}, requested: ${parts[0]}, used: ${parts[1]}, limited: ${parts[2]}`,
      );
    }
    const uses = Object.keys(asked).map((name) => ({
      resource: name,
      used: next[name] ?? '0',
      hard: hard[name] ?? '0',
    }));
    if (!request.dryRun) request.detail.noteAct({ type: 'quota', by: limit.by, uses });
    charged.push({ ...quota, status: { ...quota.status, used: next } });
  }
  return { ok: true, value: charged };
}

function positive(list: ResourceList): ResourceList {
  return Object.fromEntries(Object.entries(list).filter(([, amount]) => compareQuantities(amount, '0') > 0));
}

function printList(list: ResourceList): string {
  return Object.keys(list)
    .sort()
    .map((name) => `${name}=${list[name]}`)
    .join(',');
}
