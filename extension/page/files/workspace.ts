// Joins storage, files, documents and editors into the parts of VS Code's API that the page's frame hands to the extension.
import { decodeText } from '../../../lab-cluster/base/text/file-text.ts';
import { EXTENSION_ID } from '../../extension-id.ts';
import { webWorkerSettings } from '../../host/web-worker.ts';
import { portableName } from '../../terminal/file-names.ts';
import { Editors } from '../editor/editors.ts';
import { Languages } from '../editor/languages.ts';
import { Memento } from '../storage/memento.ts';
import { Store } from '../storage/store.ts';
import { claimTabNumber } from '../storage/tab-number.ts';
import { Uri } from '../values/api-values.ts';
import { Documents } from './documents.ts';
import { FileSystem } from './file-system.ts';
import { FilesTab } from './files-tab.ts';
import { SHIPPED } from './paths.ts';
import { shippedFiles } from './shipped-files.ts';
import type { WorkspaceHost } from './workspace-host.ts';

export type PageWorkspace = Awaited<ReturnType<typeof openWorkspace>>;

/** With `memory`, the page neither reads nor changes what the browser has saved. */
export async function openWorkspace(host: WorkspaceHost, { storage }: { readonly storage: 'browser' | 'memory' }) {
  const warn = (text: string): void => host.warn(text);
  const store = new Store();
  store.onDidChangeProblem(() => store.problem !== undefined && warn(store.problem));
  if (storage === 'browser') await store.connect();
  const tab = storage === 'browser' && store.problem === undefined ? await claimTabName() : 'memory';
  webWorkerSettings.gzipUrlOf = shippedFiles().gzipUrlOf;
  webWorkerSettings.keepsClusters = tab !== 'memory';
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
      storageUri: Uri.file(`/storage/${tab}/workspace`),
      globalState: new Memento(store, 'global'),
      workspaceState: new Memento(store, `tab ${tab}`),
    },
    settings: new Memento(store, 'settings'),
    documents,
    editors,
    filesTab: new FilesTab({ host, files, documents, editors }),
    storage: {
      get problem() {
        return store.problem;
      },
      onDidChangeProblem: store.onDidChangeProblem,
      flush,
    },
  };
}

/** Several courses may share one host, and none can continue the lesson of another. A teacher's lessons have ids with the course's name. */
async function claimTabName(): Promise<string> {
  const [first] = JSON.parse(decodeText(await shippedFiles().read('dist/extension/course.json'))) as { id: string }[];
  const name = /^workspace\/([^/]+)/.exec(first?.id ?? '')?.[1];
  const course = name === undefined ? '' : `${portableName(name)}-`;
  return `${course}${await claimTabNumber(course)}`;
}
