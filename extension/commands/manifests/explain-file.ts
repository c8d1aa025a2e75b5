// Shows a plain note after each line of a manifest that matters, or hides the notes again. They never enter the file.
import { vscode } from '../../vscode.ts';
import { yamlDocuments } from '../../editor/manifests.ts';
import { showInformation } from '../../notifications.ts';
import { defineCommand, when } from '../command.ts';

const inManifest = `${when.manifest} && resourceLangId != json`;

export const explainFile = defineCommand({
  id: 'kubelab.explainFile',
  title: 'Explain This File',
  icon: '$(comment)',
  keywords: 'notes annotate yaml lines meaning',
  palette: inManifest,
  picker: { name: 'files', hint: 'show or hide a plain note beside each line' },
  menus: [{ menu: 'editor/title', when: inManifest, group: 'navigation@4' }],
  /** With `wish` set to `on`, it never hides the notes. */
  async run(app, uri, wish) {
    // While the cluster view has the focus, no editor is active.
    const document = [vscode.window.activeTextEditor ?? [], vscode.window.visibleTextEditors]
      .flat()
      .map((editor) => editor.document)
      .filter((each) => !(uri instanceof vscode.Uri) || each.uri.toString() === uri.toString())
      .find((each) => vscode.languages.match(yamlDocuments(), each) > 0);
    const reading = document && (await app.manifests.whenRead(document));
    if (document === undefined || reading?.documents.some(({ isTemplate }) => !isTemplate) !== true)
      return void showInformation(
        'Open a YAML file with a Kubernetes manifest first. kubelab can’t explain templates.',
      );
    if (wish === 'on') app.notes.set(document.uri, true);
    else app.notes.toggle(document.uri);
    await app.layout().widenFiles(app.notes.areVisible);
  },
});
