// Tells the requests that a change loses from those that any rollout of either version would lose.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { CauseName } from '../../../base/causes/catalogue.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import type { Symptom } from './symptom.ts';
import { selects } from './traffic.ts';
import { serverOf, wantedPods } from './workloads.ts';

type Settings = (workload: Workload, port: number) => unknown;

export const endSettings: Settings = (workload, port) => [
  workload.spec.terminationGracePeriodSeconds,
  serverOf(workload, port).container.lifecycle,
];

/** The settings that decide whether a workload has each weakness. */
const SETTINGS: Partial<Record<CauseName, Settings>> = {
  'no-prestop': endSettings,
  'short-prestop': endSettings,
  'failing-prestop': endSettings,
  'unknown-prestop': endSettings,
  'short-grace-period': endSettings,
  'ready-too-early'(workload, port) {
    const { readinessProbe, startupProbe } = serverOf(workload, port).container;
    return [readinessProbe, startupProbe];
  },
  'single-replica': wantedPods,
  'all-pods-replaced'(workload) {
    const strategy =
      valueAt(workload.object, ['spec', 'strategy']) ?? valueAt(workload.object, ['spec', 'updateStrategy']);
    return [strategy, valueAt(strategy, ['type']) === 'Recreate' || wantedPods(workload)];
  },
};

export function isSharedWeakness(cause: CauseName, symptom: Symptom, run: RehearsalRun): boolean {
  const settings = SETTINGS[cause];
  if (settings === undefined || symptom.type !== 'loss' || symptom.workload === undefined) return false;
  const { workload, port, service } = symptom;
  const namesake = run.previous.find(({ object }) => run.keyOf(object) === run.keyOf(workload.object));
  const old = namesake ?? run.previous.find((each) => selects(service, each));
  return old !== undefined && deepEqual(settings(old, port), settings(workload, port));
}
