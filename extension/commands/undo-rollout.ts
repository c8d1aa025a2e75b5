// Returns a workload to an earlier template, as `kubectl rollout undo` does. If there are several, the user picks one.
import { vscode } from '../vscode.ts';
import type { ObjectList } from '../../lab-cluster/index.ts';
import { isFailure } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../lab-cluster/clients/kubectl/kubectl-words.ts';
import { type Revision, revisionsOf } from '../../lab-cluster/clients/kubectl/revisions.ts';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { showInformation } from '../notifications.ts';
import { defineCommand } from './command.ts';
import { changeWorkload, rollingWorkloads, rowsOf, workloadTarget } from './workload-change.ts';

const title = 'Undo a rollout';

export const undoRollout = defineCommand({
  id: 'kubelab.undoRollout',
  title: 'Undo Rollout',
  picker: { name: 'change', hint: 'roll back to an earlier revision' },
  menus: [{ menu: 'view/item/context', when: rowsOf(rollingWorkloads), group: '3_change@4' }],
  async run(app, argument) {
    const target = await workloadTarget(app, argument, title, rollingWorkloads);
    if (target === undefined) return;
    const { ref, resource, object } = target;
    if (valueAt(object, ['spec', 'paused']) === true) {
      throw new Error("you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again");
    }
    const records = ref.plural === 'deployments' ? 'replicasets' : 'controllerrevisions';
    const response = await app.api.request({ method: 'GET', path: `/apis/apps/v1/namespaces/${ref.namespace}/${records}` });
    if (isFailure(response)) throw new Error(refusal(response.body));
    const revisions = revisionsOf(object, (response.body as ObjectList).items).slice(1);
    if (revisions.length === 0) {
      void showInformation(`${resource.kind} ${ref.name} has no earlier revision. Changing its pod template creates one.`);
      return;
    }
    const revision = revisions.length === 1 ? revisions[0] : await pickRevision(revisions);
    if (revision === undefined) return;
    const { number, patchType, patch } = revision;
    const kubectl = { verb: 'rollout undo', flags: `--to-revision=${number}` };
    await changeWorkload(app, target, { kubectl, done: 'rolled back', patchType, patch });
  },
});

async function pickRevision(revisions: readonly Revision[]): Promise<Revision | undefined> {
  const items = revisions.map((revision) => ({ label: `Revision ${revision.number}`, description: revision.images.join(', '), revision }));
  return (await vscode.window.showQuickPick(items, { title, placeHolder: 'Roll back to which revision?', matchOnDescription: true }))
    ?.revision;
}
