// Returns a workload to an earlier template, as `kubectl rollout undo` does. The list says what each revision would
// change.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../../vscode.ts';
import type { ObjectList } from '../../../lab-cluster/index.ts';
import { isFailure } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../../lab-cluster/clients/kubectl/kubectl-words.ts';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { type Revision, revisionsOf } from '../../../lab-cluster/clients/kubectl/revisions.ts';
import { isMap, valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { rollbackGoal } from '../../../lab-cluster/base/text/remedy.ts';
import { showInformation } from '../../notifications.ts';
import { defineCommand } from '../command.ts';
import { placeOf } from './object-place.ts';
import { announceRepairedMistake } from './repaired-mistake.ts';
import { changeWorkload, rollingWorkloads, workloadTarget } from './workload-change.ts';
import { templateChanges } from '../../kube/template-changes.ts';

const title = ACTION_NAMES.undoRollout;

export const undoRollout = defineCommand({
  id: 'kubelab.undoRollout',
  title,
  picker: { name: 'change', hint: 'roll back to an earlier revision' },
  async run(app, argument, which) {
    const target = await workloadTarget(app, argument, title, rollingWorkloads);
    if (target === undefined) return;
    const { ref, resource, object } = target;
    if (valueAt(object, ['spec', 'paused']) === true) {
      throw new Error(
        "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
      );
    }
    const records = ref.plural === 'deployments' ? 'replicasets' : 'controllerrevisions';
    const response = await app.api.request({
      method: 'GET',
      path: `/apis/apps/v1/namespaces/${ref.namespace}/${records}`,
    });
    if (isFailure(response)) throw new Error(refusal(response.body));
    const revisions = revisionsOf(object, (response.body as ObjectList).items).slice(1);
    if (revisions.length === 0) {
      void showInformation(
        `${resource.kind} ${ref.name} has no earlier revision. Changing its pod template creates one.`,
      );
      return;
    }
    const changesOf = ({ template }: Revision): string => templateChanges(object.spec?.template, template);
    // A button or a key binding that names the workload needs no question if there is no choice.
    const isDecided = which === 'previous' || (revisions.length === 1 && isMap(argument));
    const working = rollbackGoal(app.verdicts.problemsOf(`${ref.plural}/${ref.namespace}/${ref.name}`)[0]?.remedy);
    const revision = isDecided ? revisions[0] : await pickRevision(ref, revisions, changesOf, working);
    if (revision === undefined) return;
    const { number, patchType, patch } = revision;
    const kubectl = { verb: 'rollout undo', flags: `--to-revision=${number}` };
    await changeWorkload(app, target, { kubectl, done: 'rolled back', patchType, patch });
    if (isDecided) void showInformation(`${ref.name} is rolling back to revision ${number} (${changesOf(revision)}).`);
    if (number === working) await announceRepairedMistake(app, [{ do: 'roll-back', target: ref, revision: number }]);
  },
});

async function pickRevision(
  ref: ObjectRef,
  revisions: readonly Revision[],
  changesOf: (revision: Revision) => string,
  working: number | undefined,
): Promise<Revision | undefined> {
  const ordered = revisions.toSorted((one, other) => Number(other.number === working) - Number(one.number === working));
  const items = ordered.map((revision) => ({
    label: `Revision ${revision.number}${revision.number === working ? ' (the last one that worked)' : ''}`,
    description: revision.record.metadata.annotations?.['kubernetes.io/change-cause'] ?? revision.images.join(', '),
    detail: changesOf(revision),
    revision,
  }));
  const placeHolder = `Roll ${ref.name} back to which revision? Each says what it would change.`;
  return (
    await vscode.window.showQuickPick(items, {
      title: `${title} ${ref.name} in ${placeOf(ref)}`,
      placeHolder,
      matchOnDescription: true,
      matchOnDetail: true,
    })
  )?.revision;
}
