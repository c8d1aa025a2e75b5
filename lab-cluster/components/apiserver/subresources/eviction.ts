// pods/eviction: deletes a pod if its disruption budget allows it. Models pkg/registry/core/pod/storage/eviction.go.
import {
  badRequest,
  conflict,
  forbiddenStatus,
  notFoundStatus,
  tooManyRequests,
} from '../../../api/shared/errors/status-errors.ts';
import { withDisruptionAllowed } from '../../../api/policy/pod-disruption-budget/disruption-allowed.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { pathOf } from '../../../api/kind.ts';
import { type PodDisruptionBudget, podDisruptionBudgets } from '../../../api/policy/pod-disruption-budget/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { coversPod } from '../../../api/policy/pod-disruption-budget/covers-pod.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { readBody } from '../encoding/decode.ts';
import { type DeleteQuery, deleteOptionsOf } from '../rest/delete-options.ts';
import type { ResourceCall } from '../call.ts';
import { registryKey } from '../storage/registry-key.ts';
import { removeObject } from '../rest/delete.ts';
import { parseWriteQuery } from '../rest/options.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import type { Written } from '../storage/storage.ts';
import { admitPosted } from '../webhooks/other-requests.ts';
import { type Eviction, evictionKind, readPosted } from './posted.ts';
import { defineSubresource } from './subresource.ts';
import { objectWritten, serveEnd } from '../decisions.ts';

export const eviction = defineSubresource({
  name: 'eviction',
  bodyKind: { group: 'policy', version: 'v1', kind: 'Eviction' },
  create: evict,
});

/** One of upstream's errors names the kind in the singular. */
const BUDGET = { ...podDisruptionBudgets, resource: 'poddisruptionbudget.policy', plural: 'poddisruptionbudget' };
const ATTEMPTS = 20;
const PAUSE_MS = 500;
const MAX_DISRUPTED = 2000;
const WOULD_VIOLATE = "Cannot evict pod as it would violate the pod's disruption budget.";

function* evict(call: ResourceCall, server: Server): Task<Answer> {
  const query = parseWriteQuery(call.request.query, 'CreateOptions');
  if (!query.ok) return refusal(call, query.status);
  const posted = readPosted(inCurrentVersion(call), evictionKind, query.value);
  if (!posted.ok) return refusal(call, posted.status);
  const eviction = posted.value;
  const isDryRun = query.value.dryRun;
  const body = { kind: evictionKind, object: eviction, query: query.value };
  const refused = yield* admitPosted(call, server, body, 'mutate');
  if (refused !== undefined) return refusal(call, refused);
  const options = readOptions(call, eviction, isDryRun);
  if (!options.ok) return refusal(call, options.status);
  const rejected = yield* admitPosted(call, server, body, 'validate');
  if (rejected !== undefined) return refusal(call, rejected);
  const { kind, namespace, name = '' } = call.route;
  for (let attempt = 1; ; attempt++) {
    const pod = server.cache.get(kind, registryKey(kind, namespace, name)) as Pod | undefined;
    if (pod === undefined) return refusal(call, notFoundStatus(kind, name));
    const written = yield* evictPod(call, server, pod, options.value);
    if (written.ok) return evicted(call, written.value);
    // If another request has changed the pod in the meantime, the eviction tries again.
    const again = written.status.reason === 'Conflict' && options.value.preconditions?.resourceVersion === undefined;
    if (!again || attempt === ATTEMPTS) return refusal(call, written.status);
    yield* sleep(server.sim, PAUSE_MS, call.ctx.background);
    yield* server.cache.waitUntilFresh(call.ctx);
  }
}

/** Accepts evictions in the previous version, which have the same fields. */
function inCurrentVersion(call: ResourceCall): ResourceCall {
  const body = readBody(call.request, { kind: 'Eviction' });
  if (!body.ok || !isPlainObject(body.value.value) || body.value.value['apiVersion'] !== 'policy/v1beta1') return call;
  return { ...call, request: { ...call.request, body: { ...body.value.value, apiVersion: 'policy/v1' } } };
}

function readOptions(
  call: ResourceCall,
  { metadata, deleteOptions = {} }: Eviction,
  isDryRun: boolean,
): Result<DeleteQuery> {
  if (metadata.name !== call.route.name)
    return { ok: false, status: badRequest('name in URL does not match name in Eviction object') };
  const options = deleteOptionsOf(deleteOptions);
  return options.ok ? { ok: true, value: { ...options.value, dryRun: options.value.dryRun || isDryRun } } : options;
}

function evicted(call: ResourceCall, { revision }: Written): Answer {
  const body: Status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 };
  return { response: { code: 201, body }, end: serveEnd(call, objectWritten('evicted'), 201, revision) };
}

/** Makes one attempt with the present state of the pod and its budgets. */
function* evictPod(call: ResourceCall, server: Server, pod: Pod, options: DeleteQuery): Task<Result<Written>> {
  const { phase } = pod.status;
  const isGoing = phase === 'Succeeded' || phase === 'Failed' || pod.metadata.deletionTimestamp !== undefined;
  // Deleting a pending or finished pod disrupts nothing. But a pending pod must not have changed in the meantime.
  if (isGoing) return yield* deletePod(call, server, pod, options);
  if (phase === 'Pending') return yield* deletePod(call, server, pod, unchangedSince(options, pod));
  const budgets = budgetsOf(server, pod);
  if (budgets.length > 1)
    return {
      ok: false,
      status: internal(
        'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
      ),
    };
  const [budget] = budgets;
  if (budget === undefined) return yield* deletePod(call, server, pod, options);
  if (!isPodReady(pod) && mayLoseUnready(budget)) {
    const written = yield* deletePod(call, server, pod, unchangedSince(options, pod));
    const changed =
      !written.ok && written.status.reason === 'Conflict' && options.preconditions?.resourceVersion === undefined;
    return changed ? { ok: false, status: stillProcessed(budget.metadata.name) } : written;
  }
  const refused = yield* spend(call, server, pod, budget.metadata.name, options.dryRun);
  return refused === undefined ? yield* deletePod(call, server, pod, options) : { ok: false, status: refused };
}

function budgetsOf(server: Server, pod: Pod): PodDisruptionBudget[] {
  const all = server.cache.of(podDisruptionBudgets).list(pod.metadata.namespace, () => true);
  return all.filter((budget) => coversPod(budget, pod));
}

function mayLoseUnready({ spec, status }: PodDisruptionBudget): boolean {
  if (spec.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  return status.currentHealthy >= status.desiredHealthy && status.desiredHealthy > 0;
}

function unchangedSince(options: DeleteQuery, { metadata }: Pod): DeleteQuery {
  if (options.preconditions?.resourceVersion !== undefined) return options;
  return { ...options, preconditions: { ...options.preconditions, resourceVersion: metadata.resourceVersion } };
}

/** Uses one disruption of the budget, and records the pod there. Returns an error if the budget does not allow it. */
function* spend(call: ResourceCall, server: Server, pod: Pod, name: string, dryRun: boolean): Task<Status | undefined> {
  const { namespace } = pod.metadata;
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    const budget = server.cache.get(podDisruptionBudgets, registryKey(podDisruptionBudgets, namespace, name));
    if (budget === undefined) return notFoundStatus(podDisruptionBudgets, name);
    const refused = objection(budget, call.release);
    if (refused !== undefined || dryRun) return refused;
    const now = server.sim.clock.timestamp;
    const disruptedPods = { ...budget.status.disruptedPods, [pod.metadata.name]: now };
    const disruptionsAllowed = budget.status.disruptionsAllowed - 1;
    const spent = { ...budget.status, disruptedPods, disruptionsAllowed };
    const status = disruptionsAllowed === 0 ? withDisruptionAllowed(spent, now) : spent;
    const request: ApiRequest = {
      method: 'PUT',
      path: pathOf(podDisruptionBudgets, namespace, name, 'status'),
      headers: ownHeaders(server.release),
      body: cloneValue({ ...budget, status }),
    };
    const answer = yield* server.ask(request, call.ctx);
    if (answer.code === 200) return undefined;
    if (answer.code !== 409) return answer.body as Status;
    yield* sleep(server.sim, PAUSE_MS, call.ctx.background);
    yield* server.cache.waitUntilFresh(call.ctx);
  }
  return timeout(`couldn't update PodDisruptionBudget ${JSON.stringify(name)} due to conflicts`);
}

/** Models checkAndDecrement. */
function objection({ metadata, status }: PodDisruptionBudget, release: Release): Status | undefined {
  const { name, generation = 0 } = metadata;
  if ((status.observedGeneration ?? 0) < generation) return stillProcessed(name);
  const forbid = (why: string, cause = why): Status => {
    const plain = forbiddenStatus(BUDGET, name, why);
    const causes = [budgetCause(`The disruption budget ${name} does not allow evicting pods currently: ${cause}`)];
    return release.has('EvictionForbiddenCauses') ? { ...plain, details: { ...plain.details, causes } } : plain;
  };
  if (status.disruptionsAllowed < 0) return forbid('pdb disruptions allowed is negative');
  const unconfirmed = 'evictions not confirmed by PDB controller';
  if (Object.keys(status.disruptedPods ?? {}).length > MAX_DISRUPTED)
    return forbid(`DisruptedPods map too big - too many ${unconfirmed}`, `too many pending ${unconfirmed}`);
  return status.disruptionsAllowed === 0 ? exhausted(name, status) : undefined;
}

function stillProcessed(name: string): Status {
  return tooManyRequests(WOULD_VIOLATE, 10, [
    budgetCause(`The disruption budget ${name} is still being processed by the server.`),
  ]);
}

function exhausted(
  name: string,
  { conditions, currentHealthy, desiredHealthy }: PodDisruptionBudget['status'],
): Status {
  const condition = conditions?.find(({ type }) => type === 'DisruptionAllowed');
  const message = condition?.status === 'False' ? (condition.message ?? '') : '';
  const refuses = `The disruption budget ${name} does not allow evicting pods currently`;
  const why = ((): string => {
    // If the last sync failed, the counts may be wrong.
    if (message !== '' && condition?.reason === 'SyncFailed') return `${refuses} because it failed sync: ${message}`;
    if (currentHealthy <= desiredHealthy)
      return `The disruption budget ${name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
    return message === '' ? refuses : `${refuses} (${condition?.reason ?? ''}): ${message}`;
  })();
  return tooManyRequests(WOULD_VIOLATE, 0, [budgetCause(why)]);
}

function budgetCause(message: string): { readonly reason: string; readonly message: string } {
  return { reason: 'DisruptionBudget', message };
}

/** Sets a condition with the reason, and deletes the pod. Models addConditionAndDeletePod. */
function* deletePod(call: ResourceCall, server: Server, pod: Pod, options: DeleteQuery): Task<Result<Written>> {
  if (options.dryRun) return yield* removeObject(call, server, pod.metadata.name, options);
  const { kind, namespace, name = '' } = call.route;
  const now = server.sim.clock.timestamp;
  const { uid, resourceVersion } = options.preconditions ?? {};
  const marked = yield* server.storage.update(
    call.ctx,
    kind,
    namespace,
    name,
    (existing: KubeObject) => {
      const { metadata } = existing;
      const stale =
        (uid !== undefined && uid !== metadata.uid) ||
        (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion);
      if (stale) return { type: 'fail', status: conflict(kind, name) };
      return { type: 'write', object: withCondition(existing as Pod, now) };
    },
    { dryRun: false },
  );
  if (!marked.ok) return marked;
  const bumped =
    resourceVersion === undefined
      ? options
      : {
          ...options,
          preconditions: { ...options.preconditions, resourceVersion: marked.value.object.metadata.resourceVersion },
        };
  return yield* removeObject(call, server, name, bumped);
}

function withCondition(pod: Pod, now: string): Pod {
  const conditions = pod.status.conditions ?? [];
  const had = conditions.find(({ type }) => type === 'DisruptionTarget');
  const lastTransitionTime = had?.status === 'True' ? had.lastTransitionTime : now;
  const condition: Condition = {
    type: 'DisruptionTarget',
    status: 'True',
    lastProbeTime: null,
    ...(lastTransitionTime === undefined ? {} : { lastTransitionTime }),
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  };
  return { ...pod, status: { ...pod.status, conditions: [...conditions.filter((other) => other !== had), condition] } };
}

function internal(message: string): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 };
}

function timeout(message: string): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: `Timeout: ${message}`,
    reason: 'Timeout',
    details: { retryAfterSeconds: 10 },
    code: 504,
  };
}
