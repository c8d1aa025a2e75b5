// Keeps the open editors of a folder and its files on disk the same.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { globalStorage, hasPath } from '../host/places.ts';
import { isInside, projectFolders } from './folder-paths.ts';

/** A save that has failed looks like one that is still under way, so the wait needs a limit. */
const OTHER_SAVE_TIMEOUT_MS = 2000;
const lastSaves = new WeakMap<vscode.TextDocument, Promise<void>>();

/**
 * VS Code ignores a save while an earlier one waits for its participants, such as formatters. The earlier one would
 * then write after the caller has replaced the file. A click on the lesson page causes two saves, because the editor
 * also loses the focus.
 */
export async function saveFiles(folder: string): Promise<void> {
  await Promise.all(documentsIn(folder).map(saveInTurn));
}

/** Saves the open files of all lessons and projects. */
export async function saveCourseFiles(extension: vscode.ExtensionContext): Promise<void> {
  await Promise.all([globalStorage(extension), ...projectFolders(extension)].map(saveFiles));
}

function saveInTurn(document: vscode.TextDocument): Promise<void> {
  const save = async (): Promise<void> => {
    if (document.isDirty && !(await document.save()) && document.isDirty) await untilSaved(document);
  };
  const saved = lastSaves.get(document)?.then(save, save) ?? save();
  lastSaves.set(document, saved);
  return saved;
}

/** Waits for a save that the user or Auto Save has begun. */
function untilSaved(document: vscode.TextDocument): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      subscription.dispose();
      clearTimeout(timer);
      resolve();
    };
    const subscription = vscode.workspace.onDidSaveTextDocument((saved) => saved === document && end());
    const timer = setTimeout(end, OTHER_SAVE_TIMEOUT_MS);
  });
}

/**
 * Call this after the files have changed on disk. VS Code notices changes outside the workspace late, or only in
 * visible editors.
 */
export async function reloadFiles(folder: string): Promise<void> {
  for (const document of documentsIn(folder)) {
    const text = await host.files.readSource(host.pathOf(document.uri)).catch(() => undefined);
    // A write through VS Code makes it reload the document.
    if (text !== undefined && text !== document.getText())
      await vscode.workspace.fs.writeFile(document.uri, await vscode.workspace.fs.readFile(document.uri));
  }
}

/** Scrolls the visible editors of the file to the text, unless the learner has removed it. The cursor stays. */
export function revealText(file: string, text: string): void {
  for (const editor of vscode.window.visibleTextEditors) {
    const { document } = editor;
    const offset = String(document.uri) === String(host.uriOf(file)) ? document.getText().indexOf(text) : -1;
    if (offset < 0) continue;
    const start = document.positionAt(offset);
    editor.revealRange(new vscode.Range(start, start), vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  }
}

export function documentsIn(folder: string): readonly vscode.TextDocument[] {
  return vscode.workspace.textDocuments.filter(({ uri }) => hasPath(uri) && isInside(folder, host.pathOf(uri)));
}

/** Closes the saved tabs whose files were moved or deleted. */
export async function closeMissingFiles(folder: string): Promise<void> {
  for (const tab of vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs)) {
    const file = tab.input instanceof vscode.TabInputText ? host.pathOf(tab.input.uri) : folder;
    const isMissing = !tab.isDirty && isInside(folder, file) && !(await host.files.exists(file));
    // The editor may have closed it meanwhile.
    if (isMissing && vscode.window.tabGroups.all.some(({ tabs }) => tabs.includes(tab)))
      await vscode.window.tabGroups.close(tab, true);
  }
}
