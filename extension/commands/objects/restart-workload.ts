// Replaces all pods of a workload, as `kubectl rollout restart` does: a new annotation in the template starts a
// rollout.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { defineCommand } from '../command.ts';
import { changeWorkload, rollingWorkloads, workloadTarget } from './workload-change.ts';

const restartedAt = 'kubectl.kubernetes.io/restartedAt';

export const restartWorkload = defineCommand({
  id: 'kubelab.restartWorkload',
  title: ACTION_NAMES.restartWorkload,
  picker: { name: 'change', hint: 'kubectl rollout restart' },
  async run(app, argument) {
    const target = await workloadTarget(app, argument, 'Restart a workload', rollingWorkloads);
    if (target === undefined) return;
    const { object, ref } = target;
    if (valueAt(object, ['spec', 'paused']) === true)
      throw new Error("can't restart paused deployment (run rollout resume first)");
    const now = new Date(app.lab.nowMs()).toISOString().replace(/\.\d+Z$/, 'Z');
    if (object.spec?.template?.metadata?.annotations?.[restartedAt] === now) {
      throw new Error(`${ref.name} was already restarted in this second of virtual time.`);
    }
    await changeWorkload(app, target, {
      kubectl: { verb: 'rollout restart' },
      done: 'restarted',
      patchType: 'strategic-merge-patch',
      patch: { spec: { template: { metadata: { annotations: { [restartedAt]: now } } } } },
    });
  },
});
