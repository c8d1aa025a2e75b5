// Checks the open manifest, and lists its errors and warnings under Problems. It needs no cluster, and the same checks
// run while you type.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { defineCommand } from '../command.ts';
import { sourceName } from '../apply/file-text.ts';

const SHOW_PROBLEMS = 'workbench.actions.view.problems';

export const validateFile = defineCommand({
  id: 'kubelab.validateFile',
  title: 'Validate File',
  picker: { name: 'files', hint: 'check a manifest for errors, without applying it' },
  async run(app) {
    const document = shownManifest(app);
    if (document === undefined) return void showInformation('Open the manifest that you want to validate.');
    // A chart or an overlay is checked as a whole, and its problems may be in other files.
    if ((await app.sources.editorFor(document.uri)) !== undefined) return vscode.commands.executeCommand(SHOW_PROBLEMS);
    const name = sourceName(document);
    await app.manifests.whenRead(document);
    const isWarned = await app.warnings.whenChecked(document);
    const { documents = [], problems = [] } = app.manifests.of(document) ?? {};
    if (problems.length > 0) {
      vscode.window.setStatusBarMessage(`$(warning) ${counted(problems.length, 'problem')} in this file`, 8000);
      return vscode.commands.executeCommand(SHOW_PROBLEMS);
    }
    if (documents.length === 0) void showInformation(`${name} has no Kubernetes objects to validate.`);
    else if (documents.some(({ isTemplate }) => isTemplate))
      void showInformation(`${name} is a Helm template. It is only checked inside a chart.`);
    else if (isWarned) void showInformation(`No problems found in ${name}.`);
    else void showWarning(`The fields in ${name} are valid, but its references could not be checked. Try again.`);
  },
});

/**
 * The active file that may have manifests, or else a visible one: the cluster view or the terminal may have the focus.
 */
function shownManifest({ manifests }: App): vscode.TextDocument | undefined {
  const editors = [vscode.window.activeTextEditor ?? [], vscode.window.visibleTextEditors].flat();
  return editors.map(({ document }) => document).find((document) => manifests.mayHaveManifests(document));
}
