// Opens the first sample below the walkthrough and applies it, so that its CodeLenses count the ready pods.
import { vscode } from '../vscode.ts';
import { applyText } from './apply-run.ts';
import { defineCommand } from './command.ts';
import { firstSample, sampleDocument, sampleText } from './open-sample.ts';

export const applySample = defineCommand({
  id: 'kubelab.applySample',
  title: 'Apply the Sample',
  palette: false,
  async run(app) {
    const text = await sampleText(app, firstSample);
    let document = vscode.window.visibleTextEditors.find((editor) => editor.document.getText() === text)?.document;
    if (document === undefined) {
      // The columns come first, because VS Code soon opens a tab of its own for an unsaved document.
      const { file, view } = await app.columns.aroundWalkthrough();
      document = await sampleDocument(app, firstSample);
      await vscode.window.showTextDocument(document, { viewColumn: file, preview: false, preserveFocus: true });
      app.clusterView.show(true, view);
    }
    await applyText(app, { text: document.getText(), source: firstSample, document });
    app.clusterView.show(true);
  },
});
