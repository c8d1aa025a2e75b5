// Makes the edit behind "My cluster has it", in the repository's config.
import { host } from '#host';
import { posix } from '../../../lab-cluster/base/text/slash-paths.ts';
import { LINKED_CONFIG, withConfirmedNeeds } from '../../../lab-cluster/manifests/project/config/confirmed-needs.ts';
import { CONFIG_FILE } from '../../../lab-cluster/manifests/project/project-root.ts';
import { vscode } from '../../vscode.ts';

/** It saves the config, unless that had other unsaved edits. Throws an error with a sentence for the user. */
export async function confirmNeed(root: string, need: string): Promise<void> {
  const path = `${root}/${CONFIG_FILE}`;
  const uri = host.uriOf(path);
  const folder = host.uriOf(posix.dirname(path));
  const type = await typeOf(uri);
  if (isLink(type) || isLink(await typeOf(folder))) throw new Error(`${LINKED_CONFIG}.`);
  if (type === undefined) {
    await vscode.workspace.fs.createDirectory(folder);
    return vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(confirmedIn('', need)));
  }
  const document = await vscode.workspace.openTextDocument(uri);
  const { isDirty } = document;
  const text = document.getText();
  const edit = new vscode.WorkspaceEdit();
  edit.replace(
    uri,
    new vscode.Range(document.positionAt(0), document.positionAt(text.length)),
    confirmedIn(text, need),
  );
  if (!(await vscode.workspace.applyEdit(edit))) throw new Error(`${CONFIG_FILE} could not be edited.`);
  if (!isDirty && !(await document.save())) throw new Error(`${CONFIG_FILE} could not be saved.`);
}

function confirmedIn(text: string, need: string): string {
  const confirmed = withConfirmedNeeds(text, [need]);
  if (!confirmed.ok) throw new Error(`${confirmed.problem}.`);
  return confirmed.text;
}

/** Undefined if nothing is there. */
async function typeOf(uri: vscode.Uri): Promise<vscode.FileType | undefined> {
  try {
    return (await vscode.workspace.fs.stat(uri)).type;
  } catch {
    return undefined;
  }
}

function isLink(type: vscode.FileType | undefined): boolean {
  return type !== undefined && (type & vscode.FileType.SymbolicLink) !== 0;
}
