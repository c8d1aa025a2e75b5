// Tells buttons and menus which files are manifests, because their conditions cannot read a file.
import { vscode } from '../vscode.ts';
import { foldersWithCompose } from './compose-folders.ts';
import { type Manifests, manifestFiles } from './manifests.ts';
import { watchOtherYaml } from './other-yaml.ts';

/** `noteWorkspace` learns whether the workspace has manifests. */
export function createManifestKeys(
  manifests: Manifests,
  noteWorkspace: (hasManifests: boolean) => void,
): vscode.Disposable {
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
  let sentOthers = '';
  let hadManifests = false;
  let hadCompose = false;
  const updateCompose = async (): Promise<void> => {
    const hasCompose = (await foldersWithCompose()).length > 0;
    if (hasCompose !== hadCompose) void vscode.commands.executeCommand('setContext', 'kubelab.hasCompose', hasCompose);
    hadCompose = hasCompose;
  };
  const updateOthers = (uris: readonly vscode.Uri[], hasManifests: boolean): void => {
    if (hasManifests !== hadManifests)
      void vscode.commands.executeCommand('setContext', 'kubelab.hasManifestFiles', hasManifests);
    hadManifests = hasManifests;
    noteWorkspace(hasManifests);
    void updateCompose();
    const paths = menuPaths(uris.map((uri) => ({ uri })));
    if (sentOthers !== String(paths))
      void vscode.commands.executeCommand('setContext', 'kubelab.nonManifestPaths', paths);
    sentOthers = String(paths);
  };
  return vscode.Disposable.from(
    manifests.onDidRead(update),
    manifests.onDidClose(update),
    watchOtherYaml(updateOthers),
  );
}

/** The values that `resourcePath` can have for these documents. A remote window uses the form of a URI. */
export function menuPaths(documents: readonly Pick<vscode.TextDocument, 'uri'>[]): readonly string[] {
  return [...new Set(documents.flatMap(({ uri }) => [uri.fsPath, uri.path]))];
}
