// Writes a file for each service of your Compose file into k8s/, and opens the result with its picture and its notes.
// With only a Dockerfile, it writes a Deployment and a Service. It never replaces a file.
import { host } from '#host';
import {
  COMPOSE_NAME,
  startingFile,
  usualComposeFiles,
} from '../../../lab-cluster/manifests/project/compose/compose-files.ts';
import type { InitResult, NewFile } from '../../../lab-cluster/manifests/project/compose/init/create-manifests.ts';
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { foldersWithCompose, namesIn } from '../../editor/compose-folders.ts';
import { isFolder } from '../../editor/workspace-files.ts';
import { hasPath } from '../../host/places.ts';
import { showError, showInformation } from '../../notifications.ts';
import { pathOf, projectOf, unsavedTexts } from '../../sources/uris.ts';
import { defineCommand } from '../command.ts';

const MAX_TABS = 6;
const onComposeFile = 'resourceFilename =~ /compose.*\\.ya?ml$/';

export const createFromCompose = defineCommand({
  id: 'kubelab.createFromCompose',
  title: 'Create Manifests from Compose',
  icon: '$(new-file)',
  keywords: 'convert docker compose Dockerfile init kompose',
  palette: 'kubelab.hasCompose',
  picker: { name: 'files', hint: 'convert a Compose file or a Dockerfile' },
  menus: [
    { menu: 'editor/title', when: `${onComposeFile} && !kubelab.hasManifestFiles`, group: 'navigation@4' },
    { menu: 'explorer/context', when: `${onComposeFile} || resourceFilename == Dockerfile`, group: '7_kubelab@2' },
  ],
  async run(app, argument) {
    const uri = argument instanceof vscode.Uri ? argument : await chosenPlace();
    if (uri === undefined) return;
    if (!hasPath(uri)) return void showInformation('Save the Compose file in a folder on your disk first.');
    const folder = (await isFolder(uri)) ? uri : vscode.Uri.joinPath(uri, '..');
    const isUsual = usualComposeFiles(await namesIn(folder)).some((name) => uri.path.endsWith(`/${name}`));
    const result = await app.projects.call('projectFromCompose', {
      request: { paths: [pathOf(folder)], ...projectOf(pathOf(folder)) },
      unsaved: unsavedTexts(),
      options: { composeFiles: COMPOSE_NAME.test(uri.path) && !isUsual ? [pathOf(uri)] : [] },
    });
    if (!result.ok) return showProblem(result);
    for (const { path, text } of result.additions) await append(host.uriOf(path), text);
    await writeAll(host.uriOf(result.folder), result.files);
    await showResult(app, result);
  },
});

/** The Compose file in the editor, or else the folder of the workspace that has one. */
async function chosenPlace(): Promise<vscode.Uri | undefined> {
  const active = vscode.window.activeTextEditor?.document.uri;
  if (active !== undefined && startingFile([active.path.replace(/.*\//, '')]) !== undefined) return active;
  const items = (await foldersWithCompose()).map(({ name, uri }) => ({ label: name, uri }));
  if (items.length === 0) void showInformation('Open a Compose file or a Dockerfile first, or a folder that has one.');
  const chosen =
    items.length > 1
      ? await vscode.window.showQuickPick(items, { title: 'Create manifests in which folder?' })
      : items[0];
  return chosen?.uri;
}

async function showProblem({ problem, place }: Extract<InitResult, { ok: false }>): Promise<void> {
  void showError(`kubelab can’t create the manifests: ${problem}.`);
  if (place === undefined || !(await host.files.exists(host.pathOf(host.uriOf(place.path))))) return;
  const start = new vscode.Position(place.line - 1, 0);
  await vscode.window.showTextDocument(host.uriOf(place.path), { selection: new vscode.Range(start, start) });
}

async function append(uri: vscode.Uri, text: string): Promise<void> {
  const { fs } = vscode.workspace;
  const old = (await host.files.exists(host.pathOf(uri))) ? await fs.readFile(uri) : [];
  await fs.writeFile(uri, Uint8Array.from([...old, ...new TextEncoder().encode(text)]));
}

/** After an error, it removes what it has written. */
async function writeAll(folder: vscode.Uri, files: readonly NewFile[]): Promise<void> {
  const { fs } = vscode.workspace;
  const created = (await host.files.exists(host.pathOf(folder))) ? [] : [folder];
  try {
    await fs.createDirectory(folder);
    for (const { path, text } of files) {
      const uri = host.uriOf(path);
      if (await host.files.exists(host.pathOf(uri))) throw new Error(`${path} exists already.`);
      created.unshift(uri);
      await fs.writeFile(uri, new TextEncoder().encode(text));
    }
  } catch (error) {
    for (const uri of created) await fs.delete(uri).then(undefined, () => undefined);
    throw error;
  }
}

async function showResult(app: App, { folder, files, notes }: Extract<InitResult, { ok: true }>): Promise<void> {
  const viewColumn = await app.columns.forFiles();
  const uris = files.flatMap(({ path, role }) => (role === 'manifest' ? host.uriOf(path) : []));
  // The first service is opened last, so that it stays in front.
  for (const uri of uris.slice(0, MAX_TABS).toReversed()) {
    const document = await vscode.workspace.openTextDocument(uri);
    await vscode.window.showTextDocument(document, { viewColumn, preview: false });
    app.notes.set(uri, true);
  }
  if (notes.length > 0) void showInformation(notes.join(' '));
  await vscode.commands.executeCommand('kubelab.previewApplication', host.uriOf(folder));
}
