// Replaces the keys of the cluster, after a question that says what ends with them.
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { withReplay } from './travel.ts';

const question = {
  message: 'Replace the keys of the cluster?',
  detail:
    'Objects, volumes and the administrator’s kubeconfig stay, and every process restarts. Tokens and certificates that the cluster ' +
    'has issued stop working. Token Secrets get new tokens, and bootstrap tokens are deleted.',
  action: 'Replace Keys',
};

export async function replaceKeys(app: App): Promise<void> {
  if (!(await app.ensureCluster()) || !(await app.confirm(question))) return;
  if ((await withReplay(app, 'Replacing the keys', app.lab.call('replaceKeys', null))) === undefined) return;
  const text = 'The cluster has new secret keys. Earlier bookmarks still have the old ones.';
  app.log(text);
  void showInformation(text);
}
