// Keeps the open editors of a folder and its files on disk the same.
import { readFile } from 'node:fs/promises';
import { vscode } from '../vscode.ts';
import { isInside } from './folder-paths.ts';

export async function saveFiles(folder: string): Promise<void> {
  await Promise.all(documentsIn(folder).flatMap((document) => (document.isDirty ? [document.save()] : [])));
}

/** Call this after the files have changed on disk. VS Code notices changes outside the workspace late, or only in visible editors. */
export async function reloadFiles(folder: string): Promise<void> {
  for (const document of documentsIn(folder)) {
    const text = await readFile(document.uri.fsPath, 'utf8').catch(() => undefined);
    // A write through VS Code makes it reload the document.
    if (text !== undefined && text !== document.getText())
      await vscode.workspace.fs.writeFile(document.uri, new TextEncoder().encode(text));
  }
}

function documentsIn(folder: string): readonly vscode.TextDocument[] {
  return vscode.workspace.textDocuments.filter(({ uri }) => uri.scheme === 'file' && isInside(folder, uri.fsPath));
}
