// Opens the page of the learner's application. It never asks for an address, because the milestone says where customers
// come in.
import type { Lesson } from '../../../lab-cluster/index.ts';
import type { LabClient } from '../../lab/lab-client.ts';
import { showInformation } from '../../notifications.ts';
import { vscode } from '../../vscode.ts';

/** Until that entrance exists, it takes the best address that has a page. */
export async function openProject(lab: LabClient, plan: Lesson['rehearsal']): Promise<unknown> {
  const rows = (await lab.call('entrances', null)).filter(
    ({ serves }) => serves !== 'database' && serves !== 'cluster',
  );
  const stated = rows.filter(({ kind, name, entrance }) =>
    kind === 'Service' ? plan?.entrance === `service/${name}` : plan?.entrance?.endsWith(`//${entrance.request.host}`),
  );
  const chosen = stated.find(({ namespace }) => namespace === plan?.namespace) ?? stated[0] ?? rows[0];
  if (chosen !== undefined) return vscode.commands.executeCommand('kubelab.openApp', undefined, chosen.entrance);
  return void showInformation(
    'There’s nothing to open yet, because no Service leads to your pods. Apply your files if they have one, or make a preview with kubectl expose.',
  );
}
