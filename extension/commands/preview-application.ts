// Draws the application of a file and its neighbours in the cluster view, before it is applied. It starts no cluster.
import { vscode } from '../vscode.ts';
import { yamlFiles } from '../editor/manifests.ts';
import { showInformation } from '../notifications.ts';
import { defineCommand, when } from './command.ts';

const inFile = `${when.yaml} && resourceFilename != lesson.yaml && resourceScheme =~ /^(file|untitled|vscode-remote|vscode-vfs)$/`;

export const previewApplication = defineCommand({
  id: 'kubelab.previewApplication',
  title: 'Preview Application',
  icon: '$(open-preview)',
  menus: [
    { menu: 'editor/title', when: inFile, group: 'navigation@5' },
    { menu: 'explorer/context', when: when.yaml, group: '7_kubelab@0' },
    { menu: 'editor/context', when: inFile, group: '7_kubelab@0' },
  ],
  async run(app, uri) {
    if (app.warnings.isHidden) return void showInformation('A drill has no preview, because it would show the causes.');
    const isManifest = (document: vscode.TextDocument): boolean => vscode.languages.match(yamlFiles, document) > 0;
    // While the cluster view has the focus, no editor is active.
    const editors = [vscode.window.activeTextEditor ?? [], vscode.window.visibleTextEditors].flat();
    const document =
      uri instanceof vscode.Uri ? await vscode.workspace.openTextDocument(uri) : editors.map((each) => each.document).find(isManifest);
    if (document === undefined || !isManifest(document))
      return void showInformation('Open a YAML file of the application that you want to see.');
    const { ApplicationPreview } = await import('../views/application-preview.ts');
    app.clusterView.beginPreview(new ApplicationPreview(app, document.uri.toString()));
  },
});
