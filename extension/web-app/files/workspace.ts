// Joins storage, files, documents and editors into the parts of VS Code's API that the page's frame hands to the
// extension.
import { EXTENSION_ID } from '../../extension-id.ts';
import { Editors } from '../editor/editors.ts';
import { Languages } from '../editor/languages.ts';
import { UnsavedEdits } from '../editor/unsaved-edits.ts';
import type { PageStorage } from '../storage/page-storage.ts';
import { Uri } from '../values/api-values.ts';
import { Documents } from './documents.ts';
import { FileSystem } from './file-system.ts';
import { FilesTab } from './files-tab.ts';
import { SHIPPED } from './paths.ts';
import { shippedFiles } from './shipped-files.ts';
import type { WorkspaceHost } from './workspace-host.ts';

export type PageWorkspace = ReturnType<typeof openWorkspace>;

export function openWorkspace(host: WorkspaceHost, { store, tab, globalState, workspaceState, settings }: PageStorage) {
  const warn = (text: string): void => host.warn(text);
  const files = new FileSystem(store, shippedFiles(), warn);
  const documents = new Documents(files, warn);
  const languages = new Languages(documents);
  const editors = new Editors({ host, documents, languages });
  const flush = (): Promise<void> => {
    documents.saveFiles();
    return store.flush();
  };
  // A command in the terminal must find the newest text, and so must the page after a reload.
  addEventListener('focusout', () => documents.saveFiles());
  for (const event of ['visibilitychange', 'beforeunload', 'pagehide']) addEventListener(event, () => void flush());
  return {
    workspace: { ...files.workspace, ...documents.workspace },
    languages: languages.api,
    window: { ...files.window, ...editors.window },
    commands: editors.commands,
    context: {
      extensionUri: Uri.file(SHIPPED),
      extensionPath: SHIPPED,
      // The languages of a lesson's files depend on this name (lessons/lesson-languages.ts).
      globalStorageUri: Uri.file(`/storage/${tab}/${EXTENSION_ID}`),
      sharedStorageUri: Uri.file('/storage/shared'),
      storageUri: Uri.file(`/storage/${tab}/workspace`),
      globalState,
      workspaceState,
    },
    settings,
    documents,
    editors,
    unsavedEdits: new UnsavedEdits(documents, editors, workspaceState),
    filesTab: new FilesTab({ host, files, documents, editors }),
  };
}
