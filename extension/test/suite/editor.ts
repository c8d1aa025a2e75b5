// Helpers for tests in the extension host: they open documents, read problems and CodeLenses, and wait for them.
import * as vscode from 'vscode';
import { MORE_COMMAND } from '../../editor/lenses/lens-row.ts';
import { EXTENSION_ID } from '../../extension-id.ts';
import type { Exports } from '../../main.ts';

export function workspaceFile(name: string): vscode.Uri {
  const [folder] = vscode.workspace.workspaceFolders ?? [];
  if (folder === undefined) throw new Error('the suite runs on a folder');
  return vscode.Uri.joinPath(folder.uri, name);
}

/** Opens a file of the workspace in an editor. */
export async function openSample(name: string): Promise<vscode.TextDocument> {
  return open(await vscode.workspace.openTextDocument(workspaceFile(name)));
}

/** VS Code remembers the text of a closed file for a while, so each copy has a new name. */
let copies = 0;

/** Opens a copy of a sample, which the test may edit. */
export async function openCopy(sample: string, change = (text: string) => text): Promise<vscode.TextDocument> {
  const { fs } = vscode.workspace;
  const name = `copy-${++copies}-${sample}`;
  const text = new TextDecoder().decode(await fs.readFile(workspaceFile(sample)));
  await fs.writeFile(workspaceFile(name), new TextEncoder().encode(change(text)));
  return openSample(name);
}

/** Opens a new document that is not saved to a file. */
export async function openText(content: string, language = 'yaml'): Promise<vscode.TextDocument> {
  return open(await vscode.workspace.openTextDocument({ language, content }));
}

async function open(document: vscode.TextDocument): Promise<vscode.TextDocument> {
  await vscode.window.showTextDocument(document, { viewColumn: vscode.ViewColumn.One, preview: false });
  return document;
}

/** The problems of a document, with the underlined text. */
export function problemsOf(
  document: vscode.TextDocument,
): readonly { readonly text: string; readonly message: string; readonly range: vscode.Range }[] {
  return vscode.languages
    .getDiagnostics(document.uri)
    .map(({ range, message }) => ({ text: document.getText(range), message, range }));
}

/** VS Code resolves at most this many CodeLenses. No test needs more. */
const maxLenses = 5000;

/** The titles of a document's CodeLenses, without icons. */
export async function lensesOf(document: vscode.TextDocument): Promise<readonly string[]> {
  const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
    'vscode.executeCodeLensProvider',
    document.uri,
    maxLenses,
  );
  return lenses.map(({ command }) => (command?.title ?? '').replaceAll(/\$\([a-z~-]+\)\s*/g, '').replace(/\s/, ' '));
}

/** Runs the command of the CodeLens with this text, or of such an action in its menu. */
export async function clickLens(document: vscode.TextDocument, text: string): Promise<void> {
  const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
    'vscode.executeCodeLensProvider',
    document.uri,
    maxLenses,
  );
  const shown = lenses.flatMap((lens) => lens.command ?? []);
  const inMenus = shown.flatMap((each) =>
    each.command === MORE_COMMAND ? (each.arguments?.[1] as readonly vscode.Command[]) : [],
  );
  const command = [...shown, ...inMenus].find(({ title }) => title.includes(text));
  if (command === undefined) throw new Error(`there is no lens “${text}”`);
  await vscode.commands.executeCommand(command.command, ...((command.arguments ?? []) as unknown[]));
}

/** Clicks Apply as soon as the document offers it. */
export async function apply(document: vscode.TextDocument): Promise<void> {
  await untilLens(document, /^Apply/);
  await clickLens(document, 'Apply');
}

export function untilLens(document: vscode.TextDocument, expected: RegExp): Promise<readonly string[]> {
  return until(
    String(expected),
    () => lensesOf(document),
    (lenses) => lenses.some((lens) => expected.test(lens)),
  );
}

/** Applies the sample Deployment web without its misspelling, and waits for its three pods. */
export async function runSample(): Promise<vscode.TextDocument> {
  const document = await openCopy('deployment.yaml', (text) => text.replace('replcas', 'replicas'));
  await apply(document);
  await untilLens(document, /^3\/3 ready/);
  return document;
}

/** Enough for every test, even on a slow and busy computer. */
const timeoutMs = 180_000;

/** Waits until `isExpected` accepts the value that `read` returns. `what` names it in the error after a timeout. */
export async function until<T>(
  what: string,
  read: () => T | Promise<T>,
  isExpected: (value: T) => boolean,
  pollMs = 100,
): Promise<T> {
  const deadline = Date.now() + timeoutMs;
  for (;;) {
    const value = await read();
    if (isExpected(value)) return value;
    if (Date.now() > deadline)
      throw new Error(`${what}: not within ${timeoutMs} ms; it was ${JSON.stringify(value)?.slice(0, 1500)}`);
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}

/** The exports of the extension for tests. */
export function exported(): Exports {
  const extension = vscode.extensions.getExtension<Exports>(EXTENSION_ID);
  if (extension === undefined) throw new Error('the extension is not installed');
  return extension.exports;
}

/** Serves the cluster, and returns the path of its kubeconfig. */
export async function serve(): Promise<string> {
  return (await exported().app.kubectl.start()).kubeconfig;
}
