// Opens a file for `vi`, `code` and `kubectl edit` in the terminal, and waits until the user has closed its tab.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { toByteArray } from '../../lab-cluster/base/text/byte-text.ts';
import { portableName } from './file-names.ts';

/** A tab that moves to another column is closed, and then opened again. */
const MOVE_MS = 200;

export async function editFile(uri: vscode.Uri, viewColumn: vscode.ViewColumn): Promise<void> {
  const editor = await vscode.window.showTextDocument(uri, { viewColumn, preview: false });
  // On Windows, a file without a line break would get CRLF, which bash cannot run.
  const { eol, lineCount } = editor.document;
  if (eol === vscode.EndOfLine.CRLF && lineCount === 1)
    await editor.edit((edit) => edit.setEndOfLine(vscode.EndOfLine.LF));
  const isOpen = (): boolean =>
    vscode.window.tabGroups.all.some(({ tabs }) =>
      tabs.some(({ input }) => input instanceof vscode.TabInputText && String(input.uri) === String(uri)),
    );
  await new Promise<void>((resolve) => {
    const check = (): void => {
      setTimeout(() => {
        if (isOpen()) return;
        subscriptions.dispose();
        resolve();
      }, MOVE_MS);
    };
    const subscriptions = vscode.Disposable.from(
      vscode.window.tabGroups.onDidChangeTabs(check),
      vscode.window.tabGroups.onDidChangeTabGroups(check),
    );
  });
}

/**
 * For a file that only the simulated computer has. Returns what the user has saved. Both contents have one character
 * for each byte.
 */
export async function editCopy(
  storage: vscode.Uri,
  { name, content }: { readonly name: string; readonly content: string },
  viewColumn: vscode.ViewColumn,
): Promise<string> {
  const { fs } = vscode.workspace;
  const folder = vscode.Uri.joinPath(host.uriOf(host.pathOf(storage)), 'edited', host.randomId());
  const uri = vscode.Uri.joinPath(folder, portableName(name));
  await fs.writeFile(uri, toByteArray(content));
  try {
    await editFile(uri, viewColumn);
    return host.byteText(await fs.readFile(uri));
  } finally {
    // On Windows, a virus scanner may still have the file open. That must not lose the edit.
    await Promise.resolve(fs.delete(folder, { recursive: true })).catch(() => undefined);
  }
}
