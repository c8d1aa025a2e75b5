// Opens a sample manifest: its file in the workspace if there is one, otherwise a copy that the user can edit.
import { decodeText } from '../../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import type { App } from '../../app.ts';
import { defineCommand } from '../command.ts';

export const firstSample = 'first-app.yaml';

export const openSample = defineCommand({
  id: 'kubelab.openSample',
  title: 'Open a Sample Manifest',
  picker: { name: 'samples', hint: 'an example Deployment and Service' },
  async run(app, argument) {
    const document = await sampleDocument(app, typeof argument === 'string' ? argument : firstSample);
    await vscode.window.showTextDocument(document, { viewColumn: await app.columns.forFiles(), preview: false });
  },
});

export function sampleText({ extension }: App, name: string): Promise<string> {
  return textOf(vscode.Uri.joinPath(extension.extensionUri, 'walkthroughs', 'samples', name));
}

async function sampleDocument(app: App, name: string): Promise<vscode.TextDocument> {
  const content = await sampleText(app, name);
  const open = vscode.workspace.textDocuments.find(
    (each) => each.uri.path.endsWith(`/${name}`) && each.getText() === content,
  );
  if (open !== undefined) return open;
  const [namesake] = await host.findFiles(name, undefined, 1);
  // The user's own file may have the same name.
  return namesake !== undefined && (await textOf(namesake)) === content
    ? vscode.workspace.openTextDocument(namesake)
    : vscode.workspace.openTextDocument({ language: 'yaml', content });
}

async function textOf(file: vscode.Uri): Promise<string> {
  return decodeText(await vscode.workspace.fs.readFile(file), file.path);
}
