// Makes the edit behind Fix and apply, in an open editor, so that Undo takes it back.
import { host } from '#host';
import type { LineEdit } from '../../../lab-cluster/pictures/result-types.ts';
import { showLine } from '../../window/show-line.ts';
import { vscode } from '../../vscode.ts';

/**
 * Returns false if the lines are no longer those that were tried. It saves the file, unless that had other unsaved
 * edits.
 */
export async function applyFix({ path, line, before, after }: LineEdit, column: vscode.ViewColumn): Promise<boolean> {
  const uri = host.uriOf(path);
  const document = await vscode.workspace.openTextDocument(uri);
  const last = line - 1 + before.length - 1;
  if (last >= document.lineCount || before.some((text, index) => document.lineAt(line - 1 + index).text !== text))
    return false;
  const { isDirty, version } = document;
  await showLine(uri, line, column);
  if (document.version !== version) return false;
  const edit = new vscode.WorkspaceEdit();
  const lineEnd = document.getText().includes('\r\n') ? '\r\n' : '\n';
  edit.replace(
    uri,
    new vscode.Range(new vscode.Position(line - 1, 0), document.lineAt(last).range.end),
    after.join(lineEnd),
  );
  if (!(await vscode.workspace.applyEdit(edit))) return false;
  if (!isDirty) await document.save();
  return true;
}
