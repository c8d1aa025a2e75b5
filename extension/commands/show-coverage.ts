// Opens the table of the Kubernetes features that the cluster implements, simplifies or lacks.
import { vscode } from '../vscode.ts';
import { defineCommand } from './command.ts';

export const showCoverage = defineCommand({
  id: 'kubelab.showCoverage',
  title: 'Show Which Kubernetes Features Are Simulated',
  picker: { name: 'samples', hint: 'supported, simplified or missing' },
  async run(app) {
    const table = vscode.Uri.joinPath(app.extension.extensionUri, 'docs', 'reference', 'coverage.md');
    await vscode.commands.executeCommand('markdown.showPreview', table);
  },
});
