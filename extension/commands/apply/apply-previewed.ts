// Applies all objects of a preview as one request, and remembers their files.
import { type UnderlinedError, underlinedError } from '../../editor/refusals.ts';
import { vscode } from '../../vscode.ts';
import { listed } from '../../../lab-cluster/base/text/phrases.ts';
import type { LabMethods } from '../../../lab-cluster/host/protocol.ts';
import type { App } from '../../app.ts';
import type { PreviewManifests } from '../../editor/manifest-protocol.ts';
import { showWarning } from '../../notifications.ts';
import { showApplied } from './show-outcomes.ts';
import { fileAction } from '../../kube/editor-action.ts';
import { sendManifests } from '../../kube/send-manifests.ts';

/** Returns whether the server has accepted all of them. The workloads get the `looks` that they had in the preview. */
export async function applyPreviewed(
  app: App,
  { title, manifests, files, built, leftOut }: PreviewManifests,
  looks: LabMethods['keepLooks']['params']['looks'],
): Promise<boolean> {
  if (!(await app.chooseClusterFor(files[0] && vscode.Uri.parse(files[0].uri))) || !(await app.ensureCluster()))
    return false;
  await app.lab.call('keepLooks', { looks });
  app.log(
    '',
    `$ kubectl apply ${built === undefined ? files.map(({ name }) => `-f ${name}`).join(' ') : `-k ${title}`}`,
  );
  const action = fileAction('apply', title, manifests.length);
  const uris = files.map(({ uri }) => vscode.Uri.parse(uri));
  const namespace = app.namespaces.of(uris.find((uri) => app.namespaces.wasApplied(uri)) ?? uris[0]);
  const outcomes = await sendManifests(app, { verb: 'apply', objects: manifests, source: title, namespace, action });
  if (outcomes.some(({ ok }) => ok)) app.namespaces.noteApplied(uris, namespace);
  app.log(...outcomes.flatMap(({ lines }) => lines));
  const isAccepted = outcomes.every(({ ok }) => ok);
  const refs = outcomes.flatMap(({ ref }) => ref ?? []);
  const sent = { verb: 'apply', isAccepted } as const;
  let cause: UnderlinedError | undefined;
  for (const { uri: file, name, text, outlines } of files) {
    const uri = vscode.Uri.parse(file);
    app.appliedFiles.noteSources({ uri, text }, outlines, refs);
    if (built === undefined)
      app.sentManifests.fire({ ...sent, text, source: name.slice(name.lastIndexOf('/') + 1), uri });
    const document = vscode.workspace.textDocuments.find((each) => each.uri.toString() === file);
    await app.refusals.show(document, outcomes);
    // An invalid manifest was not sent, so its error is not the cause.
    if (leftOut.length === 0) cause ??= underlinedError(document, text);
  }
  const [first] = files;
  if (built !== undefined)
    app.sentManifests.fire({
      ...sent,
      text: built,
      source: 'kustomized.yaml',
      uri: first && vscode.Uri.parse(first.uri),
    });
  const again = async (): Promise<void> => {
    const rejected = outcomes.flatMap(({ ok, ref }) => (ok ? [] : [ref?.name]));
    const failed = files.filter(
      ({ outlines }) =>
        rejected.includes(undefined) || outlines.some(({ name }) => name === '' || rejected.includes(name)),
    );
    for (const { uri } of built === undefined ? failed : files.slice(0, 1))
      await vscode.commands.executeCommand('kubelab.applyFile', vscode.Uri.parse(uri));
  };
  await showApplied(app, outcomes, { cause, source: title, again });
  if (leftOut.length > 0)
    void showWarning(
      `These manifests have errors, so they weren’t applied: ${listed(leftOut.map((place) => place.replace(', line ', ':')))}.`,
    );
  return isAccepted;
}
