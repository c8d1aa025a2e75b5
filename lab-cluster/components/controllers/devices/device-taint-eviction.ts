// Deletes pods whose devices have a NoExecute taint that their claims do not tolerate, and reports the progress in
// DeviceTaintRules.
// Models pkg/controller/devicetainteviction.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { Supply } from '../../../api/resource/allocation/supply.ts';
import { taintsByRules, tolerationsOf } from '../../../api/resource/allocation/taints.ts';
import { deviceTaintRules } from '../../../api/resource/device-taint-rule/kind.ts';
import { isPodConsumer, isReservedFor, resourceClaimKeys, usesDevices } from '../../../api/resource/pod-claims.ts';
import { resourceClaims } from '../../../api/resource/resource-claim/kind.ts';
import { resourceSlices } from '../../../api/resource/resource-slice/kind.ts';
import {
  type AllocatedDevice,
  allocatedDevices,
  type DeviceId,
  deviceKey,
  type DeviceTaint,
  type DeviceTaintRule,
  type ResourceClaim,
} from '../../../api/resource/types.ts';
import { type Condition, keyOf } from '../../../api/shared/object/object.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { counted } from '../../../base/text/phrases.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import { defineController, type Tools, watchFor } from '../define-controller.ts';
import { conditionOf } from '../shared/conditions.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { deviceTaintTolerated, evictedFromDevice, taintRuleReported } from './decisions.ts';

interface Memory {
  /** The taints that drivers have published, by device. */
  published: ReadonlyMap<string, readonly DeviceTaint[]> | undefined;
  /** The keys of pods that wait for the end of a toleration. */
  readonly planned: Set<string>;
  /** The uids of the evicted pods, by the uid of the rule. */
  readonly evicted: Map<string, Set<string>>;
}

const REASON = 'DeviceTaintManagerEviction';
const PROGRESS = 'EvictionInProgress';
const none: readonly string[] = [];

/** A key with a slash is a pod, and one without is a rule. */
export const deviceTaintEvictionController = defineController<Memory>({
  name: 'device-taint-eviction-controller',
  needs: 'DRADeviceTaints',
  role: {
    plain: 'It deletes pods whose devices have a NoExecute taint that their claims do not tolerate.',
    port: 'Takes crates off gear that has been marked as faulty.',
    office: 'Stops work on equipment that has been marked as faulty.',
  },
  watches: [
    watchFor(pods, (pod, tools: Tools<Memory>) => (usesDevices(pod) ? affectedKeys(tools, [pod]) : none)),
    watchFor(resourceClaims, (claim, tools: Tools<Memory>) => affectedKeys(tools, consumers(tools, [claim]))),
    watchFor(resourceSlices, ({ spec }, tools: Tools<Memory>) => {
      tools.memory.published = undefined;
      return spec.devices?.some(({ taints }) => taints) === true ? affectedKeys(tools, consumers(tools)) : none;
    }),
    watchFor(deviceTaintRules, (rule, tools: Tools<Memory>) =>
      followsRules(tools) ? [...affectedKeys(tools, consumers(tools)), rule.metadata.name] : none,
    ),
  ],
  memory: () => ({ published: undefined, planned: new Set(), evicted: new Map() }),
  nameOf: (key) => `${key.includes('/') ? pods.plural : deviceTaintRules.plural}/${key}`,
  reconcile: (tools, ctx, key) => (key.includes('/') ? evictIfDue(tools, ctx, key) : reportProgress(tools, ctx, key)),
});

function followsRules({ sim }: Tools<Memory>): boolean {
  return releaseOf(sim).has('DRADeviceTaintRules');
}

function activeRules(tools: Tools<Memory>): readonly DeviceTaintRule[] {
  return followsRules(tools) ? [...tools.informer(deviceTaintRules).list()] : [];
}

function consumers(
  tools: Tools<Memory>,
  claims: Iterable<ResourceClaim> = tools.informer(resourceClaims).list(),
): readonly Pod[] {
  const keys = [...claims].flatMap(({ metadata, status }) =>
    (status.reservedFor ?? []).filter(isPodConsumer).map(({ name }) => `${metadata.namespace}/${name}`),
  );
  return [...new Set(keys)].flatMap((key) => tools.informer(pods).get(key) ?? []);
}

function affectedKeys(tools: Tools<Memory>, candidates: readonly Pod[]): readonly string[] {
  return candidates
    .filter(
      (pod) => tools.memory.planned.has(keyOf(pod)) || evictionsOf(tools, pod, (id) => allTaints(tools, id)).length > 0,
    )
    .map(keyOf);
}

function publishedOffers(tools: Tools<Memory>): Supply['offers'] {
  return new Supply([...tools.informer(resourceSlices).list()], []).offers;
}

function allTaints(tools: Tools<Memory>, id: DeviceId): readonly DeviceTaint[] {
  tools.memory.published ??= new Map(publishedOffers(tools).map(({ key, taints }) => [key, taints]));
  return [...(tools.memory.published.get(deviceKey(id)) ?? []), ...taintsByRules(activeRules(tools), id)];
}

/** The taints that will end the pod, the earliest first. */
function evictionsOf(tools: Tools<Memory>, pod: Pod, taintsOf: (id: DeviceId) => readonly DeviceTaint[]) {
  if (!pod.spec.nodeName || pod.metadata.deletionTimestamp !== undefined) return [];
  const claims = resourceClaimKeys(pod).flatMap((key) => tools.informer(resourceClaims).get(key) ?? []);
  const results = claims.filter((claim) => isReservedFor(claim, pod)).flatMap(allocatedDevices);
  const evictions = results.flatMap((result) =>
    taintsOf(result).map((taint) => ({ result, taint, atMs: evictionTimeMs(result, taint) })),
  );
  return evictions.filter(({ atMs }) => atMs < Infinity).sort((a, b) => a.atMs - b.atMs);
}

/** Only a toleration that names the effect prevents an eviction. */
function evictionTimeMs({ tolerations }: AllocatedDevice, taint: DeviceTaint): number {
  if (taint.effect !== 'NoExecute') return Infinity;
  const seconds = tolerationsOf(taint, tolerations).flatMap(({ effect, tolerationSeconds = Infinity }) =>
    effect === undefined ? [] : tolerationSeconds,
  );
  if (seconds.includes(Infinity)) return Infinity;
  return parseDateMs(taint.timeAdded ?? '') + (seconds.length === 0 ? 0 : Math.min(...seconds) * 1000);
}

function* evictIfDue(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const { client, memory, recorder, sim, queue } = tools;
  const pod = tools.informer(pods).get(key);
  const evictions = pod === undefined ? [] : evictionsOf(tools, pod, (id) => allTaints(tools, id));
  const [first] = evictions;
  const rules = activeRules(tools);
  for (const { metadata } of rules) queue.addAfter(metadata.name, 1000, ctx);
  if (pod === undefined || first === undefined) {
    if (memory.planned.delete(key) && pod && !pod.metadata.deletionTimestamp)
      recorder.event(ctx, pod, 'Normal', REASON, 'Cancelling deletion');
    return done(nothingToDo);
  }
  const tainted = { pod: pod.metadata.name, device: first.result, taint: first.taint };
  const waitMs = first.atMs - parseDateMs(sim.clock.timestamp);
  if (waitMs > 0) {
    memory.planned.add(key);
    queue.addAfter(key, waitMs, ctx, 'background');
    return done(deviceTaintTolerated({ ...tainted, seconds: waitMs / 1000 }));
  }
  const { namespace, name, uid } = pod.metadata;
  recorder.event(ctx, pod, 'Normal', REASON, 'Marking for deletion');
  const message = 'Device Taint manager: deleting due to NoExecute taint';
  const conditions = [
    {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'DeletionByDeviceTaintManager',
      message,
      lastTransitionTime: sim.clock.timestamp,
    },
  ];
  const marked = yield* client.patch(
    ctx,
    pods,
    namespace,
    name,
    { metadata: { uid }, status: { conditions } },
    'strategic',
    'status',
  );
  const deleted = marked.ok ? yield* client.delete(ctx, pods, namespace, name, { preconditions: { uid } }) : marked;
  if (!deleted.ok && deleted.status.reason !== 'NotFound') return retry(deleted.status);
  for (const { metadata, spec } of rules)
    if (evictions.some(({ taint }) => taint === spec.taint))
      memory.evicted.set(metadata.uid, (memory.evicted.get(metadata.uid) ?? new Set<string>()).add(uid));
  return done(evictedFromDevice(tainted));
}

function* reportProgress(tools: Tools<Memory>, ctx: Context, name: string): Task<Outcome> {
  const rule = tools.informer(deviceTaintRules).get(name);
  if (rule === undefined) return done(objectGone({ kind: 'rule', key: name }));
  const { uid, generation } = rule.metadata;
  const count = tools.memory.evicted.get(uid)?.size ?? 0;
  const [reason, text] = progressOf(tools, rule, count);
  const message =
    `${text} ${count === 0 ? '' : `${counted(count, 'pod')} evicted since starting the controller.`}`.trim();
  const old: Condition | undefined = conditionOf(rule.status.conditions, PROGRESS);
  if (old?.observedGeneration === generation && (reason === 'NoEffect' || (old?.message ?? '') === message))
    return done(nothingToDo);
  const status = reason === 'PodsPendingEviction' ? 'True' : 'False';
  const conditions = [
    {
      type: PROGRESS,
      status,
      reason,
      message,
      observedGeneration: generation,
      lastTransitionTime: tools.sim.clock.timestamp,
    },
  ];
  const written = yield* tools.client.patch(
    ctx,
    deviceTaintRules,
    undefined,
    name,
    { metadata: { uid }, status: { conditions } },
    'strategic',
    'status',
  );
  return written.ok ? done(taintRuleReported({ name, message })) : retry(written.status);
}

function progressOf(
  tools: Tools<Memory>,
  rule: DeviceTaintRule,
  evicted: number,
): readonly [reason: string, message: string] {
  const { effect } = rule.spec.taint;
  if (effect === 'NoSchedule') return ['OtherEffect', 'Eviction only happens for the NoExecute effect.'];
  const taintsOf = (id: DeviceId): readonly DeviceTaint[] =>
    taintsByRules([rule], id).map((taint) => ({ ...taint, effect: 'NoExecute' }));
  const doomed = consumers(tools).filter((pod) => evictionsOf(tools, pod, taintsOf).length > 0);
  const { size } = new Set(doomed.map(({ metadata }) => metadata.namespace));
  const [subject, where] = [counted(doomed.length, 'pod'), size === 1 ? '1 namespace' : `${size} different namespaces`];
  if (effect === 'NoExecute') {
    if (doomed.length === 0) return [evicted > 0 ? 'Completed' : 'NotStarted', ''];
    return ['PodsPendingEviction', `${subject} ${doomed.length === 1 ? 'needs' : 'need'} to be evicted in ${where}.`];
  }
  const published = counted(publishedOffers(tools).flatMap(({ id }) => taintsOf(id)).length, 'published device');
  const allocated = counted(
    [...tools.informer(resourceClaims).list()].flatMap(allocatedDevices).flatMap(taintsOf).length,
    'allocated device',
  );
  const forecast = `${published} selected. ${allocated} selected. ${subject} would be evicted in ${where} if the effect was NoExecute.`;
  return [
    'NoEffect',
    `${forecast} This information will not be updated again. Recreate the DeviceTaintRule to trigger an update.`,
  ];
}
