// Draws the application of a file and its neighbours in the cluster view, before it is applied. It starts no cluster.
import { vscode } from '../../vscode.ts';
import { filesSource } from '../../drafts/files-source.ts';
import { manifestFiles } from '../../editor/manifests.ts';
import { isFolder } from '../../editor/workspace-files.ts';
import { showInformation } from '../../notifications.ts';
import { defineCommand, when } from '../command.ts';
import { whenSource } from '../charts/source-commands.ts';

const inFile = `${when.manifest} && resourceScheme =~ /^(file|untitled|vscode-remote|vscode-vfs)$/ || ${whenSource.open}`;

export const previewApplication = defineCommand({
  id: 'kubelab.previewApplication',
  title: 'Preview Application',
  icon: '$(open-preview)',
  picker: { name: 'files', hint: 'draw your files and check their references, without a cluster' },
  menus: [
    { menu: 'editor/title', when: inFile, group: 'navigation@5' },
    {
      menu: 'explorer/context',
      when: `${when.maybeManifest} || ${whenSource.inExplorerNotYaml}`,
      group: '7_kubelab@0',
    },
    { menu: 'editor/context', when: inFile, group: '7_kubelab@0' },
  ],
  async run(app, uri) {
    // While the cluster view has the focus, no editor is active.
    const editors = [vscode.window.activeTextEditor ?? [], vscode.window.visibleTextEditors].flat();
    const visible = editors
      .map((each) => each.document)
      .find((each) => app.manifests.mayHaveManifests(each) || app.sources.claims(each));
    const chosen = uri instanceof vscode.Uri ? uri : visible?.uri;
    const sources =
      uri instanceof vscode.Uri && (await isFolder(uri)) ? app.sources.load() : await app.sources.editorFor(chosen);
    if (sources !== undefined && chosen !== undefined) return sources.showPicture(chosen);
    const document = uri instanceof vscode.Uri ? await vscode.workspace.openTextDocument(uri) : visible;
    if (document === undefined || vscode.languages.match(manifestFiles(), document) === 0)
      return void showInformation('Open a YAML file of the application that you want to see.');
    app.drafts.preview(filesSource(app, [document], 'application'));
  },
});
