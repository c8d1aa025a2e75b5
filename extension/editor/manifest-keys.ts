// Tells buttons and menus which open files are manifests, because their conditions cannot read a file.
import { vscode } from '../vscode.ts';
import { type Manifests, manifestFiles } from './manifests.ts';

export function createManifestKeys(manifests: Manifests): vscode.Disposable {
  let sent: string | undefined;
  const update = (): void => {
    const paths = menuPaths(
      vscode.workspace.textDocuments.filter(
        (document) => manifests.canApply(document) && vscode.languages.match(manifestFiles(), document) > 0,
      ),
    );
    if (sent !== String(paths)) void vscode.commands.executeCommand('setContext', 'kubelab.manifestPaths', paths);
    sent = String(paths);
  };
  return vscode.Disposable.from(manifests.onDidRead(update), manifests.onDidClose(update));
}

/** The values that `resourcePath` can have for these documents. A remote window uses the form of a URI. */
export function menuPaths(documents: readonly vscode.TextDocument[]): readonly string[] {
  return [...new Set(documents.flatMap(({ uri }) => [uri.fsPath, uri.path]))];
}
