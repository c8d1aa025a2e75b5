// Plans the repairs that keep a workload answering while its pods come and go.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import { objectNameOf } from '../../../manifests/application/object-names.ts';
import { connectingProbe, sleepingHook } from '../../../manifests/application/shared-repairs.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import type { Explanation } from '../causes/cause.ts';
import { budgetsOf, preStopSeconds } from '../causes/evidence.ts';
import { dataFoldersOf } from '../run/data-folders.ts';
import { ZONE_KEY } from '../run/placement.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import { followsPods, servicesOf } from '../run/traffic.ts';
import { serverOf } from '../run/workloads.ts';
import { safeSleepSeconds } from '../variations.ts';
import { editing, joined, type RepairPlan } from './repair.ts';

export function repairOfLoss(
  explanation: Explanation,
  workload: Workload,
  port: number,
  run: RehearsalRun,
): RepairPlan | undefined {
  switch (explanation.cause) {
    case 'no-prestop':
    case 'short-prestop':
    case 'failing-prestop':
    case 'short-grace-period':
      return preStopSleep(workload, port, run);
    case 'ready-too-early':
      return readinessProbe(workload, port);
    case 'not-spread':
      return explanation.field?.at(-1) === 'topologySpreadConstraints' ? spread(workload) : undefined;
    case 'no-budget':
      return addBudget(workload, run);
    case 'single-replica':
      return secondReplica(explanation, workload, run);
    default:
      return undefined;
  }
}

/** Keeps the containers of an ending pod running until rules and load balancers have followed. */
function preStopSleep(workload: Workload, port: number, run: RehearsalRun): RepairPlan | undefined {
  const { object, spec, path, containers } = workload;
  const server = serverOf(workload, port);
  const hook = server.container.lifecycle?.preStop;
  // A hook that does more than sleep must stay.
  if (
    hook !== undefined &&
    hook.sleep === undefined &&
    !/^(?:\S*sh -c )?\S*sleep [\d.]+s?$/.test(hook.exec?.command?.join(' ') ?? '')
  )
    return undefined;
  const needed = safeSleepSeconds(servicesOf(run, workload).some(followsPods) ? 'balancer' : 'rules');
  const seconds = Math.max(Math.ceil(preStopSeconds(server.container) ?? 0), needed);
  // The server may need its neighbours to answer.
  const changed = containers.filter(
    (each) => each === server || (each.role === 'main' && each.container.lifecycle?.preStop === undefined),
  );
  const edits = changed.map(
    (each): FieldEdit => ({ op: 'set', path: [...each.path, 'lifecycle', 'preStop'], value: sleepingHook(seconds) }),
  );
  const text = `Set lifecycle.preStop.sleep.seconds to ${seconds}`;
  // The hook counts towards the grace period, and the program still needs time to stop.
  const grace = seconds + 10;
  if ((spec.terminationGracePeriodSeconds ?? 0) >= grace) return editing(object, safe(text), edits);
  edits.push({ op: 'set', path: [...path, 'spec', 'terminationGracePeriodSeconds'], value: grace });
  return editing(object, safe(`${text}, and terminationGracePeriodSeconds to ${grace}`), edits);
}

/** The paths of the program are not known, so the probe only connects. */
function readinessProbe(workload: Workload, port: number): RepairPlan {
  const { container, path } = serverOf(workload, port);
  const text =
    container.readinessProbe === undefined
      ? `Set a readinessProbe on port ${port}`
      : `Replace the readinessProbe with one that connects to port ${port}`;
  return editing(workload.object, safe(text), [
    { op: 'set', path: [...path, 'readinessProbe'], value: connectingProbe(port) },
  ]);
}

/** Adds a second pod, with the rules that keep one of the two running. */
function secondReplica(
  { object, field = [] }: Explanation,
  workload: Workload,
  run: RehearsalRun,
): RepairPlan | undefined {
  // Two pods would pass the second run even if each had only half of the data.
  if (dataFoldersOf(run, workload).length > 0) return undefined;
  const isSpread =
    workload.spec.topologySpreadConstraints?.some(({ topologyKey }) => topologyKey === ZONE_KEY) === true;
  const advice = safe(`Set ${field.at(-1)} to 2, if copies can share their state`);
  const second = editing(object ?? workload.object, advice, [{ op: 'set', path: field, value: 2 }]);
  return joined([second, isSpread ? undefined : spread(workload), addBudget(workload, run)]);
}

/** Spreads the pods over zones, and so also over nodes. */
function spread(workload: Workload): RepairPlan {
  const { object, spec, path } = workload;
  const constraints = spec.topologySpreadConstraints ?? [];
  const index = constraints.findIndex(({ topologyKey }) => topologyKey === ZONE_KEY);
  // Otherwise the old pods of a rollout count, too, and the new ones can end up together.
  const perVersion = object.kind === 'Deployment' && { matchLabelKeys: ['pod-template-hash'] };
  const value = {
    maxSkew: 1,
    topologyKey: ZONE_KEY,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: selectorOf(workload),
    ...perVersion,
  };
  return editing(object, safe('Spread the pods over zones with topologySpreadConstraints'), [
    { op: 'set', path: [...path, 'spec', 'topologySpreadConstraints', index < 0 ? constraints.length : index], value },
  ]);
}

/** Lets drains evict one pod at a time. Undefined if the workload has a budget. */
function addBudget(workload: Workload, run: RehearsalRun): RepairPlan | undefined {
  if (budgetsOf(run, workload).length > 0) return undefined;
  const { release } = run.setup;
  const object = objectNameOf(workload.object);
  const isTaken = run.store.objectAt(`poddisruptionbudgets/${object.namespace}/${object.name}`) !== undefined;
  const namespace = release.objects.findLast((each) => release.isManifestOf(each, object))?.metadata.namespace;
  const metadata = { name: isTaken ? `${object.name}-pods` : object.name, ...(namespace && { namespace }) };
  const added = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata,
    spec: { maxUnavailable: 1, selector: selectorOf(workload) },
  };
  return { steps: [safe('Add a PodDisruptionBudget with maxUnavailable: 1')], changes: [{ object, edits: [], added }] };
}

function selectorOf({ object, labels }: Workload): unknown {
  return object.apiVersion === 'v1' ? { matchLabels: labels } : valueAt(object, ['spec', 'selector']);
}
