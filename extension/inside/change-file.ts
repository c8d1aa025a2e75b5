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

interface Written {
  readonly sentence: string;
  /** Whether the edit was made, and the file has not changed since. */
  readonly isInFile: () => boolean;
}

const lastWrites = new WeakMap<App, { readonly key: string; readonly written: Promise<Written> }>();

/**
 * `find` returns the name of the file that can take the change, or nothing. The others return what they have done, as a
 * sentence.
 */
export async function changeFile(
  app: App,
  changes: readonly ChangedField[],
  operation: FileOperation,
): Promise<string> {
  if (operation === 'find') return (await planEdit(app, changes))?.name ?? '';
  if (operation === 'write') return writeOnce(app, changes);
  await copy(app, changes);
  return 'Copied as YAML.';
}

/** The second click of a double click would take the first one's edit for a change by somebody else. */
async function writeOnce(app: App, changes: readonly ChangedField[]): Promise<string> {
  const key = JSON.stringify(changes);
  const last = lastWrites.get(app);
  const earlier = last?.key === key ? last.written.catch(() => undefined) : Promise.resolve(undefined);
  const written = earlier.then((done) => (done?.isInFile() === true ? done : write(app, changes)));
  lastWrites.set(app, { key, written });
  return (await written).sentence;
}

async function copy({ reader }: App, changes: readonly ChangedField[]): Promise<void> {
  await vscode.env.clipboard.writeText(await reader.call('fieldFragment', { changes }));
}

async function write(app: App, changes: readonly ChangedField[]): Promise<Written> {
  const planned = await planEdit(app, changes);
  if (planned === undefined) {
    await copy(app, changes);
    return { sentence: 'The file has changed, so the field was copied as YAML.', isInFile: () => false };
  }
  const { document, name, range, text } = planned;
  if (range.isEmpty && text === '') return { sentence: `${name} has this value already.`, isInFile: () => false };
  const edit = new vscode.WorkspaceEdit();
  edit.replace(document.uri, range, text);
  if (!(await vscode.workspace.applyEdit(edit))) throw new Error(`${name} cannot be edited.`);
  const { version } = document;
  const visible = vscode.window.visibleTextEditors.find((each) => each.document === document);
  const editor = await vscode.window.showTextDocument(document, {
    viewColumn: visible?.viewColumn ?? (await app.columns.forFiles()),
  });
  editor.selection = new vscode.Selection(
    range.start,
    document.positionAt(document.offsetAt(range.start) + text.length),
  );
  editor.revealRange(editor.selection, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  return {
    sentence: `Written to ${name}, but not applied.`,
    isInFile: () => !document.isClosed && document.version === version,
  };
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
