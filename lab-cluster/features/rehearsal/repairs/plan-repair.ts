// Chooses the repair for a cause.
import type { Probe } from '../../../api/core/pod/spec/container.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { RECREATE } from '../../../manifests/application/hazards/reading/replicas.ts';
import type { Repair } from '../../../manifests/application/model-types.ts';
import { allowOneEviction, waitForStart } from '../../../manifests/application/shared-repairs.ts';
import type { Explanation } from '../causes/cause.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { Symptom } from '../run/symptom.ts';
import { repairOfLoss } from './lost-requests.ts';
import { editing, type RepairPlan } from './repair.ts';

/** Undefined if the cause has no repair, or if that does not fit this case. */
export function planRepair(explanation: Explanation, symptom: Symptom, run: RehearsalRun): RepairPlan | undefined {
  const { cause, object, field = [], mistake } = explanation;
  switch (cause) {
    case 'broken':
    case 'closed-port':
    case 'keeps-restarting':
    case 'data-not-kept':
      return mistake && quickFix(mistake.object, mistake.repair);
    case 'strict-budget':
    case 'loose-budget':
      return quickFix(object, allowOneEviction(field.at(-1) === 'minAvailable' ? 'minAvailable' : 'maxUnavailable'));
    case 'impatient-probe':
      return quickFix(symptom.object, waitForStart(valueAt(symptom.object, field) as Probe, field));
    case 'disk-blocks-update':
      return quickFix(symptom.object, RECREATE);
    case 'all-pods-replaced':
      return rollingUpdate(symptom.object);
    default:
      return symptom.type === 'loss' && symptom.workload
        ? repairOfLoss(explanation, symptom.workload, symptom.port, run)
        : undefined;
  }
}

/** The editor offers the same repair. */
function quickFix(object: KubeObject | undefined, repair: Repair): RepairPlan | undefined {
  return object && repair.edits && editing(object, repair, repair.edits);
}

/** A Deployment starts each new pod before an old one stops. A StatefulSet replaces one pod at a time. */
function rollingUpdate(object: KubeObject | undefined): RepairPlan | undefined {
  if (object?.kind === 'StatefulSet') {
    const path = ['spec', 'updateStrategy', 'rollingUpdate', 'maxUnavailable'];
    return editing(object, safe('Set maxUnavailable to 1'), [{ op: 'set', path, value: 1 }]);
  }
  if (object?.kind !== 'Deployment') return undefined;
  const value = { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } };
  const advice = safe('Use a RollingUpdate with maxUnavailable: 0, if two versions can run together');
  return editing(object, advice, [{ op: 'set', path: ['spec', 'strategy'], value }]);
}
