// Opens the first sample below the walkthrough and applies it, so that its CodeLenses count the ready pods.
import { vscode } from '../vscode.ts';
import { applyText } from './apply-run.ts';
import { defineCommand } from './command.ts';
import { firstSample, sampleDocument } from './open-sample.ts';

export const applySample = defineCommand({
  id: 'kubelab.applySample',
  title: 'Apply the Sample',
  palette: false,
  async run(app) {
    const document = await sampleDocument(app, firstSample, vscode.window.visibleTextEditors);
    if (!vscode.window.visibleTextEditors.some((editor) => editor.document === document)) {
      const { file, view } = await app.columns.aroundWalkthrough();
      await vscode.window.showTextDocument(document, { viewColumn: file, preview: false });
      app.clusterView.show(true, view);
    }
    await applyText(app, { text: document.getText(), source: firstSample, document });
    app.clusterView.show(true);
  },
});
