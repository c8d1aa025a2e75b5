// Changes the number of a workload's pods, as `kubectl scale` does. A second argument is the number; without it the
// user types one.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';
import { placeOf } from './object-place.ts';
import { changeWorkload, type WorkloadTarget, workloadTarget } from './workload-change.ts';

const scalable = ['deployments', 'statefulsets', 'replicasets', 'replicationcontrollers'];

export const scale = defineCommand({
  id: 'kubelab.scale',
  title: ACTION_NAMES.scale,
  picker: { name: 'change', hint: 'change the number of replicas' },
  async run(app, argument, count) {
    const target = await workloadTarget(app, argument, 'Scale a workload', scalable);
    const replicas = target && (typeof count === 'number' ? count : await askForReplicas(target));
    if (target === undefined || replicas === undefined) return;
    await changeWorkload(app, target, {
      kubectl: { verb: 'scale', flags: `--replicas=${replicas}` },
      done: 'scaled',
      patchType: 'merge-patch',
      patch: { spec: { replicas } },
      subresource: 'scale',
    });
  },
});

async function askForReplicas({ ref, resource, object }: WorkloadTarget): Promise<number | undefined> {
  const text = await vscode.window.showInputBox({
    title: `Scale ${resource.kind} ${ref.name} in ${placeOf(ref)}`,
    prompt: 'How many pods should it have?',
    value: String(object.spec?.replicas ?? 1),
    validateInput: (value) =>
      /^\d{1,9}$/.test(value.trim()) ? undefined : 'replicas must be a whole number, 0 or greater',
  });
  return text === undefined ? undefined : Number(text);
}
