// Saves the cluster as a session file, opens such a file, and imports the objects of another cluster.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import { showInformation, showWarning } from '../notifications.ts';
import { withReplay } from './travel.ts';

const filters = { 'Kubelab sessions': ['kubelab'] };

export async function saveSession(app: App, argument?: unknown): Promise<void> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? host.homeFolder();
  const options = {
    title: 'Save the session, with its Secrets',
    defaultUri: vscode.Uri.joinPath(folder, 'session.kubelab'),
    filters,
  };
  const uri = argument instanceof vscode.Uri ? argument : await vscode.window.showSaveDialog(options);
  if (uri === undefined) return;
  const sentences = await app.lab.call('saveSessionTo', { path: host.pathOf(uri) });
  app.log(...sentences);
  void showWarning(sentences.join(' '), 'Replace Keys').then(
    (choice) => choice && vscode.commands.executeCommand('kubelab.replaceKeys'),
  );
}

export async function openSession(app: App, argument?: unknown): Promise<void> {
  const file = await fileOf(argument, { title: 'Open a session', filters: { ...filters, 'All files': ['*'] } });
  if (file === undefined) return;
  const name = host.path.basename(file);
  try {
    if (!(await app.ensureCluster())) return;
    const opened = await withReplay(app, 'Opening the session', app.lab.call('openSessionFile', { path: file }));
    if (opened === undefined) return;
    const sentence = `${name}: ${opened.text} A bookmark keeps the cluster that ran before.`;
    app.log(sentence);
    if (opened.hasDiverged || opened.missing.length > 0) void showWarning(sentence);
    else void showInformation(sentence);
  } catch (error) {
    throw new Error(`Cannot open ${name}: ${textOf(error)}.`);
  }
}

export async function importObjects(app: App, argument?: unknown): Promise<void> {
  const title = 'Import the output of kubectl get -o yaml';
  const file = await fileOf(argument, {
    title,
    filters: { 'YAML or JSON': ['yaml', 'yml', 'json'], 'All files': ['*'] },
  });
  if (file === undefined) return;
  const source = host.path.basename(file);
  try {
    if (!(await app.ensureCluster())) return;
    const progress = { location: vscode.ProgressLocation.Window, title: 'Importing objects' };
    const { lines } = await vscode.window.withProgress(progress, () =>
      app.lab.call('importObjects', { path: file, source }),
    );
    const [summary = '', ...details] = lines;
    app.log(`${source}: ${summary}`, ...details);
    const more = details.length === 0 ? [] : ['Show What Was Left Out or Changed'];
    void showInformation(summary, ...more).then((choice) => choice !== undefined && app.showLog());
  } catch (error) {
    throw new Error(`Cannot import ${source}: ${textOf(error)}.`);
  }
}

async function fileOf(argument: unknown, options: vscode.OpenDialogOptions): Promise<string | undefined> {
  const uri = argument instanceof vscode.Uri ? argument : (await vscode.window.showOpenDialog(options))?.[0];
  return uri && host.pathOf(uri);
}
