// Chooses the kind of cluster for a folder's first Apply, without asking. It never replaces a cluster that has the
// user's objects, nodes or preset.
import { listed } from '../../../lab-cluster/base/text/phrases.ts';
import type { App } from '../../app.ts';
import { textOf } from '../../lab/errors.ts';
import { vscode } from '../../vscode.ts';
import type { FolderPlan } from './send-plan.ts';

/** Returns the sentences that name the choice under Explain. There are none if the project asks for nothing special. */
export async function chooseCluster(app: App, wanted: FolderPlan['cluster']): Promise<readonly string[]> {
  if (wanted === undefined) return [];
  const hasFile = wanted.reason === 'configuration';
  const params = hasFile ? { configuration: wanted.text } : {};
  const offer = await app.lab.call('offerKindCluster', params).catch(textOf);
  if (offer === undefined) return [];
  if (typeof offer === 'string')
    return [`We couldn’t create the kind cluster of ${wanted.name} (${offer}), so we kept the running one.`];
  const reason = hasFile
    ? `your project describes one in ${wanted.name}`
    : `${wanted.name} may not start on a cloud’s disk, while the volumes of kind and minikube are plain folders`;
  if (offer.lost.length > 0)
    return [
      `A kind cluster would suit this folder better, because ${reason}.`,
      `We kept your running cluster, since it has ${listed(offer.lost)}. To switch, reset the cluster and apply the folder again.`,
    ];
  app.log('', `$ kind create cluster${hasFile ? ` --config ${wanted.name}` : ''}`);
  const progress = { location: vscode.ProgressLocation.Window, title: 'Creating the kind cluster' };
  const bookmark = await vscode.window.withProgress(progress, () => app.lab.call('createKindCluster', params));
  const wayBack =
    bookmark === undefined ? [] : [`The bookmark “${bookmark}” leads back to the cluster that you had before.`];
  return [`We chose a simulated kind cluster, because ${reason}.`, ...offer.notes, ...wayBack];
}
