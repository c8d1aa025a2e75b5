// Runs when the user clicks the CodeLens Diff: sends the manifest as a dry run, and shows the present and the future
// objects side by side.
import { underlinedError } from '../../editor/refusals.ts';
import type { App } from '../../app.ts';
import { sendManifests } from '../../kube/send-manifests.ts';
import { showInformation } from '../../notifications.ts';
import { type ManifestText, readTarget } from './manifest-text.ts';
import { showOutcomes } from './show-outcomes.ts';
import { defineCommand, when } from '../command.ts';
import { sourceName } from './file-text.ts';
import { showDifference } from './show-difference.ts';
import { chosenUri, whenSource } from '../charts/source-commands.ts';
import { lensText } from '../targets.ts';
import { fileAction } from '../../kube/editor-action.ts';

export const diffDocument = defineCommand({
  id: 'kubelab.diffDocument',
  title: 'Diff',
  menus: [
    {
      menu: 'editor/context',
      when: `${when.running} && ${when.manifest} && !(${whenSource.open})`,
      group: '7_kubelab@2',
    },
  ],
  picker: { name: 'files', hint: 'a dry run that shows what Apply would change' },
  async run(app, target) {
    const sources = target === undefined ? await app.sources.editorFor(chosenUri(target)) : undefined;
    if (sources !== undefined) return sources.send('diff', chosenUri(target));
    const found = await lensText(app, target);
    if (found === undefined) {
      void showInformation('Place the cursor in the manifest that you want to compare with the cluster.');
      return;
    }
    await diffText(app, { text: found.text, source: sourceName(found.document), document: found.document });
  },
});

async function diffText(app: App, manifest: ManifestText): Promise<void> {
  const objects = await readTarget(app, manifest);
  if (objects === undefined || !(await app.ensureCluster())) return;
  app.log('', `$ kubectl diff -f ${manifest.source}`);
  const { source } = manifest;
  const action = fileAction('diff', source, objects.length);
  const namespace = app.namespaces.of(manifest.document?.uri);
  const outcomes = await sendManifests(app, { verb: 'apply', objects, source, namespace, action, dryRun: true });
  app.log(...outcomes.flatMap((outcome) => outcome.lines));
  const isUnderlined = await app.refusals.show(manifest.document, outcomes);
  if (outcomes.some((outcome) => !outcome.ok)) {
    showOutcomes(app, outcomes, {
      cause: underlinedError(manifest.document, manifest.text),
      ...(isUnderlined && { underlinedIn: manifest.source }),
    });
    return;
  }
  await showDifference(app, outcomes, manifest.source);
}
