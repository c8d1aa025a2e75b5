// Lets the user choose what a new cluster is like, keeps the choice as a setting, and starts the cluster.
import { isOwn, NO_CLUSTER } from '../../activity/activity.ts';
import { toEmpty } from '../../activity/own-cluster.ts';
import { vscode } from '../../vscode.ts';
import { chosenRelease, NEWEST_RELEASE, presets, RELEASES, releaseTitle } from '../../../lab-cluster/index.ts';
import { readSetting } from '../../settings.ts';
import { defineCommand } from '../command.ts';
import type { WantedRelease } from '../../project/kubernetes-version.ts';
import { showInformation } from '../../notifications.ts';

export const startPreset = defineCommand({
  id: 'kubelab.startPreset',
  title: 'Create Cluster from a Preset…',
  palette: '!kubelab.otherCluster',
  picker: {
    name: 'cluster',
    hint: 'kubeadm, high availability, Kubernetes version',
    // It replaces the user's own cluster, which is out of sight during a lesson or a link's visit.
    when: ({ lab, activities }) => lab.state === null || isOwn(activities.current),
  },
  async run(app) {
    const configuration = vscode.workspace.getConfiguration();
    const present = readSetting(configuration, 'kubelab.preset');
    const chosen = await pickCluster(present, await app.kubernetes.forNewCluster());
    if (chosen === undefined) return;
    const detail = 'A preset needs a new cluster, so you’ll lose the objects in your current one.';
    if (
      (app.lab.isRunning || (await app.keeper.hasOwnCluster())) &&
      !(await app.confirm({ message: 'Replace your saved cluster?', detail, action: 'Replace Cluster' }))
    )
      return;
    // Without a folder, only the user's settings can hold it.
    const isGlobal = vscode.workspace.workspaceFolders === undefined;
    if (chosen.name !== present) await configuration.update('kubelab.preset', chosen.name, isGlobal);
    if (chosen.version !== undefined) await configuration.update('kubelab.kubernetes', chosen.version, isGlobal);
    await app.activities.go((from) => toEmpty(isOwn(from) ? from : NO_CLUSTER));
  },
});

/** The last row changes the version, and then leads back to the presets. */
async function pickCluster(
  present: string,
  wanted: WantedRelease,
  version?: string,
): Promise<{ readonly name: string; readonly version: string | undefined } | undefined> {
  const release = chosenRelease(version === undefined ? wanted.choice : { kubernetes: version });
  const items = [
    ...presets.map(({ name, summary }) => ({
      label: `${name === present ? '$(check) ' : ''}${name}`,
      detail: summary,
      name,
    })),
    { label: 'Change the version…', detail: `The new cluster gets ${releaseTitle(release)}`, name: undefined },
  ];
  const chosen = await vscode.window.showQuickPick(items, {
    title: `Preset for the new Kubernetes ${release.minor} cluster`,
  });
  if (chosen === undefined) return undefined;
  if (chosen.name !== undefined) return { name: chosen.name, version };
  if (wanted.isFromConfig)
    return void showInformation('This folder sets the version. Change “kubernetes” in .kubelab/config.yaml.');
  const versions = RELEASES.toReversed().map((each) => ({
    label: `${each.minor === release.minor ? '$(check) ' : ''}${releaseTitle(each)}`,
    name: each === NEWEST_RELEASE ? 'latest' : each.minor,
  }));
  const next = await vscode.window.showQuickPick(versions, { title: 'Version for the new cluster' });
  return next && pickCluster(present, wanted, next.name);
}
