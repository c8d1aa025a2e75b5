// Shows the documentation of the field at the cursor. Without one, it asks for a field, and runs `kubectl explain` in
// the terminal.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { shellLine } from '../../../lab-cluster/base/text/shell-word.ts';
import { offerCluster } from '../cluster/cluster-offer.ts';
import { defineCommand } from '../command.ts';

const title = 'Explain Field';

export const explainField = defineCommand({
  id: 'kubelab.explainField',
  title,
  picker: { name: 'files', hint: 'kubectl explain: its meaning, type and default' },
  async run(app) {
    const editor = vscode.window.activeTextEditor;
    const key = editor && (await keyAtCursor(app, editor));
    if (editor !== undefined && key !== undefined) {
      editor.selection = new vscode.Selection(key, key);
      return vscode.commands.executeCommand('editor.action.showHover');
    }
    const field = await vscode.window.showInputBox({
      title,
      prompt: 'Which kind or field?',
      value: 'deployment.spec.replicas',
      validateInput: (text) =>
        /^[a-z][\w.]*$/i.test(text.trim()) ? undefined : 'Type a kind and its fields, such as pod.spec.containers.',
    });
    if (field !== undefined && (await offerCluster(app, title)))
      await app.terminals.runAction(shellLine(['kubectl', 'explain', field.trim()]));
  },
});

/** Only a key has documentation. So a cursor in a value or in the indentation stands for the key of its line. */
async function keyAtCursor(app: App, { document, selection }: vscode.TextEditor): Promise<vscode.Position | undefined> {
  if (!app.manifests.hasManifests(document) || document.languageId === 'json') return undefined;
  const { line } = selection.active;
  const indent = /^\s*(?:- +)*/.exec(document.lineAt(line).text)?.[0].length ?? 0;
  const question = {
    text: document.getText(),
    file: document.uri.toString(),
    namespace: app.namespaces.of(document.uri),
  };
  for (const position of [selection.active, new vscode.Position(line, indent + 1)]) {
    const answer = await app.reader.call('help', { ...question, offset: document.offsetAt(position) });
    // The hover itself fetches the definition of a custom kind.
    if ('needs' in answer || answer.result !== null) return position;
  }
  return undefined;
}
