// A ResourceQuota rejects pods without the resources that it counts, and pods for which it has no room.
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { ResourceQuota } from '../../../../api/core/resource-quota/kind.ts';
import { quotaMatches } from '../../../../api/core/resource-quota/usage/evaluators.ts';
import { podEvaluator, usageOfSpec } from '../../../../api/core/resource-quota/usage/pods.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { milliValue, spellMilli } from '../../../../api/shared/quantities/quantity.ts';
import { counted, listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { activityOf } from '../../activity.ts';
import { defineWording } from '../../finding.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Finding } from '../../model-types.ts';
import { rows } from '../../note-rows.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../workload.ts';
import { inNamespaceOf, isAmongExamples, nameOf } from '../reading/neighbours.ts';
import { forWorkloads, type Hazard } from '../reading/pod-rule.ts';
import { isTopLevel, needsExtraPod, rejectionOf, replicasOf, stopFirst } from '../reading/replicas.ts';
import { admittedPod, containersOfPod } from './admitted-pod.ts';

const causes = defineWording({
  missingAmounts: (evidence: {
    quota: ResourceQuota;
    missing: readonly string[];
    placed: PlacedContainer;
    container: Container;
  }) => {
    const { quota, missing, placed, container } = evidence;
    const fields = listed([...new Set(missing.map((name) => (name.includes('.') ? name : `requests.${name}`)))]);
    return {
      because: `${nameOf(quota)} needs ${fields} on every container, and ${placed.role === 'main' ? '' : 'init '}container ${container.name} does not set that`,
      repair: safe(`Set ${fields} in its resources, or add a LimitRange with defaults`),
      note: rows(['Not set', fields]),
    };
  },
  exceededAlone: (evidence: {
    fitting: number;
    object: KubeObject;
    name: string;
    quota: ResourceQuota;
    replicas: number;
    hard: string;
    each: number;
  }) => {
    const { fitting, object, name, quota, replicas, hard, each } = evidence;
    return {
      state:
        fitting > 0 ? `gets only ${counted(fitting, 'pod')}` : object.kind === 'Pod' ? 'is rejected' : 'gets no pods',
      because: /^(?:count\/)?pods$/.test(name)
        ? `${nameOf(quota)} allows only ${counted(fitting, 'pod')}, and it asks for ${replicas}`
        : `${nameOf(quota)} allows ${name} ${hard}, and ${counted(replicas, 'pod')} would use ${spellMilli(name.replace(/^\w+\./, ''), each * replicas)}`,
      note: rows(['Needs', `${name} ${spellMilli(name.replace(/^\w+\./, ''), each * replicas)}`], ['Quota', [hard]]),
      repair: safe('Ask for less, or raise the quota'),
    };
  },
  exceededTogether: (evidence: {
    quota: ResourceQuota;
    tight: { name: string; hard: string; room: number; each: number };
    total: number;
  }) => {
    const { quota, tight, total } = evidence;
    return {
      state: 'may not get all its pods',
      because: `${nameOf(quota)} allows ${tight.name} ${tight.hard}, and the workloads of the namespace together need ${spellMilli(tight.name.replace(/^\w+\./, ''), total)}`,
      repair: safe('Ask for less, or raise the quota'),
    };
  },
  noRoomForUpdate: ({
    quota,
    name,
    hard,
    object,
  }: {
    quota: ResourceQuota;
    name: string;
    hard: string;
    object: KubeObject;
  }) => ({
    state: 'hangs at its next update',
    because: `a rolling update first starts an additional pod, and ${nameOf(quota)} has no room for it within ${name} ${hard}`,
    repair: stopFirst(object),
  }),
});

export const quotaConflict = defineRule<Finding>(
  forWorkloads((workload, around) => {
    const all = inNamespaceOf<ResourceQuota>(workload.object, 'ResourceQuota', around);
    const rejection = all.length === 0 ? undefined : rejectionOf(workload.object);
    if (rejection === undefined || isUnreadable({ kind: 'LimitRange', name: '' }, around)) return [];
    const pod = admittedPod(workload, around);
    const quotas = all.filter((one) => quotaMatches(one, one.spec.hard, podEvaluator, pod));
    // In files, two quotas for one resource are alternatives.
    const limited = quotas.flatMap(({ spec }) => Object.keys(spec.hard ?? {}));
    if (
      around.scope === 'files' &&
      (new Set(limited).size < limited.length || isAmongExamples(workload.object, around))
    )
      return [];
    for (const quota of quotas) {
      const missing = missingResources(quota, pod, workload).map((hazard) => ({ ...hazard, ...rejection }));
      const found = missing.length > 0 ? missing : missingRoom(quota, pod, workload, around);
      // A quota stops no pod that already runs.
      if (found.length > 0)
        return found.map((hazard) =>
          hazard.outcome === 'fails' && rejection.outcome !== 'fails' ? { ...hazard, ...rejection } : hazard,
        );
    }
    return [];
  }),
);

function missingResources(
  quota: ResourceQuota,
  pod: Pod,
  { containers }: Workload,
): readonly Omit<Hazard, 'outcome' | 'state'>[] {
  const limited = Object.keys(quota.spec.hard ?? {});
  return containersOfPod(pod).flatMap((container, index) => {
    const alone = { ...pod, spec: { ...pod.spec, containers: [container], initContainers: [] } };
    const missing = limited.filter((name) => podEvaluator.objection?.(alone, [name]) !== undefined);
    const placed = containers[index];
    if (missing.length === 0 || placed === undefined) return [];
    return {
      name: 'quota-needs-resources',
      restsOnAbsence: true,
      path: [...placed.path, 'resources'],
      ...causes.missingAmounts({ quota, missing, placed, container }),
    };
  });
}

function missingRoom(
  quota: ResourceQuota,
  pod: Pod,
  { object, path }: Workload,
  around: Surroundings,
): readonly Hazard[] {
  const replicas = replicasOf(object, around) ?? 1;
  const usage = usageOfSpec(pod.spec);
  const amounts = Object.entries(quota.spec.hard ?? {}).flatMap(([name, hard]) =>
    milliValue(usage[name]) === 0 ? [] : [{ name, hard, room: milliValue(hard), each: milliValue(usage[name]) }],
  );
  const exceeded = amounts.find(({ room, each }) => each * replicas > room);
  if (exceeded !== undefined) {
    const { name, hard, each, room } = exceeded;
    const fitting = Math.floor(room / each);
    return [
      {
        name: 'quota-has-no-room',
        outcome: 'fails',
        path: fitting > 0 ? ['spec', 'replicas'] : [...path, 'spec', 'containers', 0, 'resources'],
        ...causes.exceededAlone({ fitting, object, name, quota, replicas, hard, each }),
      },
    ];
  }
  if (!needsExtraPod(object, around)) return [];
  // While pods are missing or being replaced, the status does not show the use at rest.
  if (object.metadata.uid !== undefined && activityOf(object) !== 'running') {
    const tight = amounts.find(({ room, each }) => each * (replicas + 1) > room);
    return tight === undefined ? [] : [noSurge(object, quota, tight)];
  }
  const used = usedOf(quota, around);
  const tight = amounts.find(({ name, room, each }) => Math.max(used.get(name) ?? 0, each * replicas) + each > room);
  if (tight === undefined) return [];
  const total = used.get(tight.name) ?? 0;
  if (total <= tight.room) return [noSurge(object, quota, tight)];
  return [
    {
      name: 'quota-has-no-room',
      outcome: 'may-fail',
      path: ['spec', 'replicas'],
      ...causes.exceededTogether({ quota, tight, total }),
    },
  ];
}

function noSurge(
  object: KubeObject,
  quota: ResourceQuota,
  { name, hard }: { readonly name: string; readonly hard: string },
): Hazard {
  return {
    name: 'no-room-for-update',
    outcome: 'can-hang',
    path: ['spec', 'strategy'],
    ...causes.noRoomForUpdate({ quota, name, hard, object }),
  };
}

/** Thousandths by resource: the status of a stored quota, or else the sum of the lasting workloads in the files. */
function usedOf(quota: ResourceQuota, around: Surroundings): ReadonlyMap<string, number> {
  const known = around.index(knownUse);
  const before = known.get(quota);
  if (before !== undefined) return before;
  const used = new Map(Object.entries(quota.status?.used ?? {}).map(([name, amount]) => [name, milliValue(amount)]));
  const objects =
    used.size > 0 ? [] : ['Deployment', 'StatefulSet'].flatMap((kind) => inNamespaceOf(quota, kind, around));
  for (const object of new Map(objects.filter(isTopLevel).map((one) => [nameOf(one), one])).values()) {
    const workload = workloadOf(object);
    const pod = workload && admittedPod(workload, around);
    if (pod === undefined || !quotaMatches(quota, quota.spec.hard, podEvaluator, pod)) continue;
    for (const [name, amount] of Object.entries(usageOfSpec(pod.spec)))
      used.set(name, (used.get(name) ?? 0) + milliValue(amount) * (replicasOf(object, around) ?? 1));
  }
  known.set(quota, used);
  return used;
}

function knownUse(): Map<ResourceQuota, ReadonlyMap<string, number>> {
  return new Map();
}
