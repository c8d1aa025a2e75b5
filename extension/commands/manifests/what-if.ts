// Runs when the user clicks the CodeLens What if?: tries the whole file, saved or not, on a copy of the cluster.
import { showInformation } from '../../notifications.ts';
import { defineCommand, when } from '../command.ts';
import { fileText } from '../apply/file-text.ts';
import { chosenUri, whenSource } from '../charts/source-commands.ts';

export const whatIf = defineCommand({
  id: 'kubelab.whatIf',
  title: 'What if?',
  palette: false,
  menus: [
    {
      menu: 'editor/context',
      when: `${when.running} && ${when.manifest} && !(${whenSource.open})`,
      group: '7_kubelab@2',
    },
  ],
  picker: { name: 'files', hint: 'try the edited file on a copy of the cluster, before you apply it' },
  async run(app, uri) {
    const isPartOfSource = (await app.sources.editorFor(chosenUri(uri))) !== undefined;
    const file = isPartOfSource ? undefined : await fileText(uri);
    if (file === undefined)
      return void showInformation('Open the manifest that you have edited. What if cannot try a chart or an overlay.');
    if (!(await app.ensureCluster())) return;
    if (file.document !== undefined) app.clusterView.triedFiles.follow(file.document);
    app.clusterView.tryEdit({
      files: [{ name: file.source, text: file.text, uri: file.document?.uri.toString() }],
      namespace: app.namespaces.of(file.document?.uri),
    });
  },
});
