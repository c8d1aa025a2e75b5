// Keeps the open editors of a folder and its files on disk the same.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { hasPath } from '../host/places.ts';
import { isInside } from './folder-paths.ts';

const SAVE_ATTEMPTS = 3;

export async function saveFiles(folder: string): Promise<void> {
  await Promise.all(documentsIn(folder).map(save));
}

/** A click on the lesson page also saves, because the editor loses the focus. One save can cancel the other before it has written. */
async function save(document: vscode.TextDocument): Promise<void> {
  for (let attempt = 0; attempt < SAVE_ATTEMPTS && document.isDirty; attempt++) await document.save();
}

/** Call this after the files have changed on disk. VS Code notices changes outside the workspace late, or only in visible editors. */
export async function reloadFiles(folder: string): Promise<void> {
  for (const document of documentsIn(folder)) {
    const text = await host.files.readText(host.pathOf(document.uri)).catch(() => undefined);
    // A write through VS Code makes it reload the document.
    if (text !== undefined && text !== document.getText())
      await vscode.workspace.fs.writeFile(document.uri, new TextEncoder().encode(text));
  }
}

export function documentsIn(folder: string): readonly vscode.TextDocument[] {
  return vscode.workspace.textDocuments.filter(({ uri }) => hasPath(uri) && isInside(folder, host.pathOf(uri)));
}
