// Offers to delete the objects that a file or an overlay no longer describes. `kubectl apply` leaves them in the
// cluster.
import { vscode } from '../../vscode.ts';
import { counted, listed } from '../../../lab-cluster/base/text/phrases.ts';
import { deleteManifests, type Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import { apiForAction } from '../../../lab-cluster/clients/kubectl/kube-api.ts';
import type { App } from '../../app.ts';
import { showOutcomes } from '../../commands/apply/show-outcomes.ts';
import { confirmDeletion } from '../../commands/objects/confirm-deletion.ts';
import { kubectlLine } from '../../kube/kubectl-line.ts';
import { createAction, lensesOfRow } from './lens-row.ts';
import { type AppliedObject } from './leftovers.ts';
import { newAction } from '../../kube/editor-action.ts';

export function followLeftovers(app: App): vscode.Disposable {
  return vscode.Disposable.from(
    vscode.commands.registerCommand('kubelab.deleteLeftovers', (objects: readonly AppliedObject[]) =>
      deleteLeftovers(app, objects),
    ),
    vscode.commands.registerCommand('kubelab.keepLeftovers', (source: string, objects: readonly AppliedObject[]) =>
      app.leftovers.keep(source, objects),
    ),
    // The next new file gets the same name.
    vscode.workspace.onDidCloseTextDocument(
      ({ uri }) => uri.scheme === 'untitled' && app.leftovers.forget(String(uri)),
    ),
  );
}

async function deleteLeftovers(app: App, objects: readonly AppliedObject[]): Promise<void> {
  const question = {
    message: `Delete ${objects.length} objects?`,
    detail: listed(objects.map(titleOf), 12),
    action: 'Delete',
  };
  if (objects.length > 1 && !(await app.confirm(question))) return;
  if (
    !(await confirmDeletion(
      app,
      objects.map(({ ref }) => ref),
    ))
  )
    return;
  const api = apiForAction(app.api, newAction('kubectl delete'));
  const outcomes: Outcome[] = [];
  for (const { names, ref } of objects) {
    const [{ apiVersion, kind }, { name, namespace }] = [names, ref];
    const own = await deleteManifests(api, app.mapper, [{ apiVersion, kind, metadata: { name } }], {
      source: name,
      namespace: namespace ?? '',
    });
    app.log('', `$ ${kubectlLine('delete', ref)}`, ...own.flatMap(({ lines }) => lines));
    outcomes.push(...own);
  }
  showOutcomes(app, outcomes);
}

function titleOf({ names: { kind, name } }: AppliedObject): string {
  return `${kind} ${name}`;
}

export function leftoverLenses(source: string, objects: readonly AppliedObject[]): readonly vscode.Command[] {
  const [only, second] = objects;
  if (only === undefined) return [];
  const all = listed(objects.map(titleOf), 12);
  const what = second === undefined ? titleOf(only) : counted(objects.length, 'removed object');
  return lensesOfRow({
    subject: what,
    apply: undefined,
    state: {
      mark: 'differs',
      text: `${what} ${second === undefined ? 'is' : 'are'} still in the cluster`,
      tooltip: 'Apply does not delete an object that you have renamed or removed.',
    },
    suggested: createAction(
      'trash',
      'Delete',
      'deleteLeftovers',
      `Remove ${all} from the cluster (kubectl delete)`,
      objects,
    ),
    last: createAction(
      'close',
      'Keep',
      'keepLeftovers',
      `Leave ${all} in the cluster, and hide this offer`,
      source,
      objects,
    ),
    menu: [],
  });
}
