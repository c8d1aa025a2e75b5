// Writes the changed fields of a What if to the manifest of their object, or copies them. It never saves or applies
// anything.
import type { ChangedField } from '../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { FileOperation } from '../../webview/protocol.ts';
import type { App } from '../app.ts';
import { vscode } from '../vscode.ts';
import { findInFiles } from './show-field.ts';

interface PlannedEdit {
  readonly document: vscode.TextDocument;
  readonly name: string;
  readonly range: vscode.Range;
  readonly text: string;
}

/**
 * `find` returns the name of the file that can take the change, or nothing. The others return what they have done, as a
 * sentence.
 */
export async function changeFile(
  app: App,
  changes: readonly ChangedField[],
  operation: FileOperation,
): Promise<string> {
  const planned = operation === 'copy' ? undefined : await planEdit(app, changes);
  if (operation === 'find') return planned?.name ?? '';
  if (planned === undefined) {
    await vscode.env.clipboard.writeText(await app.reader.call('fieldFragment', { changes }));
    return operation === 'copy' ? 'Copied as YAML.' : 'The file has changed, so the field was copied as YAML.';
  }
  const { document, name, range, text } = planned;
  if (range.isEmpty && text === '') return `${name} has this value already.`;
  const edit = new vscode.WorkspaceEdit();
  edit.replace(document.uri, range, text);
  if (!(await vscode.workspace.applyEdit(edit))) throw new Error(`${name} cannot be edited.`);
  const visible = vscode.window.visibleTextEditors.find((each) => each.document === document);
  const editor = await vscode.window.showTextDocument(document, {
    viewColumn: visible?.viewColumn ?? (await app.columns.forFiles()),
  });
  editor.selection = new vscode.Selection(
    range.start,
    document.positionAt(document.offsetAt(range.start) + text.length),
  );
  editor.revealRange(editor.selection, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  return `Written to ${name}, but not applied.`;
}

/** The fields of a chart or an overlay have no single place. */
async function planEdit(app: App, changes: readonly ChangedField[]): Promise<PlannedEdit | undefined> {
  const found = changes[0] && (await findInFiles(app, changes[0]));
  if (found === undefined || found.name !== undefined) return undefined;
  const { uri, text, manifest } = found;
  const document = await vscode.workspace.openTextDocument(uri);
  const edit = await app.reader.call('changeField', { text: text.slice(manifest.start, manifest.end), changes });
  if (!edit || document.getText() !== text) return undefined;
  const range = new vscode.Range(
    document.positionAt(manifest.start + edit.start),
    document.positionAt(manifest.start + edit.end),
  );
  return { document, name: uri.path.slice(uri.path.lastIndexOf('/') + 1), range, text: edit.text };
}
