// Deletes the objects of a folder of plain manifests from the cluster. Stand-ins and add-ons stay, because other
// folders may need them.
import type { ProjectRequest } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { App } from '../../app.ts';
import { showOutcomes } from '../../commands/apply/show-outcomes.ts';
import { confirmDeletion } from '../../commands/objects/confirm-deletion.ts';
import { fileAction } from '../../kube/editor-action.ts';
import { refOfManifest } from '../../kube/resources.ts';
import { sendManifests } from '../../kube/send-manifests.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { isLearning } from '../../project/stand-in-offers.ts';
import { folderTitle } from '../file-names.ts';
import { inEarlierNamespace, planFor } from './apply-folder.ts';

export async function deleteFolder(app: App, request: ProjectRequest): Promise<void> {
  const source = folderTitle(request);
  if (!(await app.ensureCluster())) return;
  const { steps, objects, namespace, errors, failures } = isLearning(app)
    ? await planFor(app, { ...request, isLiteral: true })
    : await inEarlierNamespace(app, request, await planFor(app, request));
  if (errors.length > 0) return void showWarning(`Nothing was deleted. ${errors[0]}`);
  const refs = objects.flatMap((names) => refOfManifest(names, namespace) ?? []);
  if (!(await confirmDeletion(app, refs, source))) return;
  const manifests = steps.flatMap((step) =>
    step.type === 'chart' ? [] : step.manifests.map(({ written }) => written),
  );
  const action = fileAction('delete', source, manifests.length);
  const sent = await sendManifests(app, { verb: 'delete', objects: manifests, source, namespace, action });
  if (app.results.current?.request.paths[0] === request.paths[0]) app.results.keep(undefined);
  const unread = failures.map((line) => ({ ok: false, lines: [line], change: 'failed' as const }));
  const outcomes = [...sent.filter(({ status }) => status?.reason !== 'NotFound'), ...unread];
  app.log('', `# ${source}`, ...outcomes.flatMap(({ lines }) => lines));
  if (outcomes.length === 0) void showInformation(`The cluster has no objects of ${source}.`);
  else showOutcomes(app, outcomes);
}
