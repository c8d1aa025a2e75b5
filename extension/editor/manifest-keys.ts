// Tells buttons and menus which open files are manifests, because their conditions cannot read a file.
import { vscode } from '../vscode.ts';
import { type Manifests, manifestFiles } from './manifests.ts';

export function createManifestKeys(manifests: Manifests): vscode.Disposable {
  const sent = new Map<string, string>();
  const set = (key: string, value: boolean | readonly string[]): void => {
    if (sent.get(key) !== String(value)) void vscode.commands.executeCommand('setContext', key, value);
    sent.set(key, String(value));
  };
  const update = (): void => {
    const documents = vscode.workspace.textDocuments.filter(
      (document) => manifests.canApply(document) && vscode.languages.match(manifestFiles(), document) > 0,
    );
    const active = vscode.window.activeTextEditor?.document;
    set('kubelab.manifestPaths', menuPaths(documents));
    set('kubelab.manifestActive', active !== undefined && documents.includes(active));
  };
  return vscode.Disposable.from(
    manifests.onDidRead(update),
    manifests.onDidClose(update),
    vscode.window.onDidChangeActiveTextEditor(update),
  );
}

/** The values that `resourcePath` can have for these documents. A remote window uses the form of a URI. */
export function menuPaths(documents: readonly vscode.TextDocument[]): readonly string[] {
  return [...new Set(documents.flatMap(({ uri }) => [uri.fsPath, uri.path]))];
}
