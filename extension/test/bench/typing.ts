// Measures the time from a keystroke to its diagnostic in a file with many manifests, and how long the extension host
// is blocked meanwhile. For comparison, it also types in a plain text, which only VS Code itself processes. Runs inside
// the extension host, and prints `typing {…}`.
import * as vscode from 'vscode';
import { EXTENSION_ID } from '../../extension-id.ts';
import { exported, until } from '../suite/editor.ts';
import { watchHost } from './host-watch.ts';

const keystrokes = 40;
const timeoutMs = 30_000;

export async function run(): Promise<void> {
  const [folder] = vscode.workspace.workspaceFolders ?? [];
  if (folder === undefined) throw new Error('the measurement runs on a folder');
  const uri = vscode.Uri.joinPath(folder.uri, 'many.yaml');
  const opened = performance.now();
  const document = await vscode.workspace.openTextDocument(uri);
  await vscode.window.showTextDocument(document);
  const documents = document.getText().split('\n---\n').length;
  await until(
    'the documents are read',
    () =>
      vscode.extensions.getExtension(EXTENSION_ID)?.isActive === true
        ? exported().app.manifests.of(document)
        : undefined,
    (reading) => reading !== undefined,
    20,
  );
  const openMs = performance.now() - opened;
  await quiet();
  const host = watchHost();
  const times: number[] = [];
  for (let count = 0; count < keystrokes; count++) times.push(await keystroke(document, count % 2 === 0));
  const blocked = host.end();
  const plain = await vscode.workspace.openTextDocument({ language: 'plaintext', content: document.getText() });
  await vscode.window.showTextDocument(plain);
  await quiet();
  const plainHost = watchHost();
  for (let count = 0; count < keystrokes; count++) {
    await edit(plain, count % 2 === 0);
    await new Promise((resolve) => setTimeout(resolve, median(times)));
  }
  const plainBlocked = plainHost.end();
  console.log(`typing ${JSON.stringify({ documents, openMs, times, blocked, plainBlocked })}`);
}

/** Waits until VS Code itself is idle. After it opens a file, it loads built-in extensions and draws. */
async function quiet(): Promise<void> {
  for (let second = 0, calm = 0; second < 60 && calm < 3; second++) {
    const host = watchHost();
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    calm = host.end().maxCpuMs < 5 ? calm + 1 : 0;
  }
}

/** Adds or removes a letter in the middle of the file. Returns the time until the diagnostics have changed. */
export async function keystroke(document: vscode.TextDocument, breaks: boolean): Promise<number> {
  // VS Code reports changed diagnostics 50 ms late, in batches. So this reads the present ones again and again.
  // Warnings and notices come and go at other times, so only errors count.
  const isError = ({ severity }: vscode.Diagnostic): boolean => severity === vscode.DiagnosticSeverity.Error;
  const begun = await edit(document, breaks);
  await spinUntil('the diagnostic', () => vscode.languages.getDiagnostics(document.uri).some(isError) === breaks);
  return performance.now() - begun;
}

export async function spinUntil(what: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
  for (const end = performance.now() + timeoutMs; !(await isDone());) {
    if (performance.now() > end) throw new Error(`${what} did not follow the edit within ${timeoutMs} ms`);
    await new Promise((resolve) => setImmediate(resolve));
  }
}

/**
 * Resolves to the time at which the change reached the extension host. The measurement begins there, as for a language
 * server.
 */
export async function edit(document: vscode.TextDocument, breaks: boolean, after = 'imagePullPolicy'): Promise<number> {
  const text = document.getText();
  const at = text.indexOf(after, text.length / 2) + after.length;
  const changed = new Promise<number>((resolve) => {
    const subscription = vscode.workspace.onDidChangeTextDocument((event) => {
      if (event.document !== document || event.contentChanges.length === 0) return;
      subscription.dispose();
      resolve(performance.now());
    });
  });
  const change = new vscode.WorkspaceEdit();
  const [start, end] = [document.positionAt(at), document.positionAt(at + 1)];
  if (breaks) change.insert(document.uri, start, 'y');
  else change.delete(document.uri, new vscode.Range(start, end));
  if (!(await vscode.workspace.applyEdit(change))) throw new Error('VS Code has rejected the edit');
  return changed;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
