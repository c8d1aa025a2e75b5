// Finds the YAML files of the workspace that belong to other tools. It starts no worker, because it also runs where
// there is no manifest.
import { isForOtherTool } from '../../lab-cluster/manifests/validation/is-manifest.ts';
import { vscode } from '../vscode.ts';
import { findYaml, mayHaveObjects, presentText, yamlPattern } from './workspace-files.ts';

/** `report` gets all such files whenever they may have changed, and whether any other file describes objects. */
export function watchOtherYaml(
  report: (uris: readonly vscode.Uri[], hasManifests: boolean) => void,
): vscode.Disposable {
  const found = new Map<string, vscode.Uri>();
  const unread = new Map<string, vscode.Uri>();
  const manifests = new Set<string>();
  let isReading = false;
  const read = async (...uris: readonly vscode.Uri[]): Promise<void> => {
    for (const uri of uris) if (!uri.path.includes('/node_modules/')) unread.set(uri.toString(), uri);
    if (isReading) return;
    isReading = true;
    for (const [key, uri] of unread) {
      unread.delete(key);
      const text = await presentText(uri);
      if (text !== null && isOtherYaml(uri.path, text)) found.set(key, uri);
      else found.delete(key);
      if (text !== null && !found.has(key) && describesObjects(uri.path, text)) manifests.add(key);
      else manifests.delete(key);
    }
    isReading = false;
    report([...found.values()], manifests.size > 0);
  };
  const readAll = async (): Promise<void> => read(...(await findYaml()));
  void readAll();
  const watcher = vscode.workspace.createFileSystemWatcher(yamlPattern);
  return vscode.Disposable.from(
    watcher,
    watcher.onDidCreate(read),
    watcher.onDidChange(read),
    watcher.onDidDelete(read),
    vscode.workspace.onDidChangeWorkspaceFolders(readAll),
    vscode.workspace.onDidRenameFiles(readAll),
    { dispose: () => unread.clear() },
  );
}

/** Other tools also have folders of templates and files of values. */
function describesObjects(path: string, text: string): boolean {
  return /\/(?:Chart|kustomization)\.ya?ml$/.test(path) || text.includes('apiVersion');
}

/** False for the parts of a chart or an overlay, because Apply on a part applies the whole. */
function isOtherYaml(path: string, text: string): boolean {
  if (/\/templates\/|(?:values[^/]*|\/kustomization\.ya?ml)$/.test(path)) return false;
  const versions = [...text.matchAll(/^apiVersion: *["']?([\w./-]*)/gm)];
  return versions.length === 0
    ? !mayHaveObjects(path, text)
    : versions.every(([, apiVersion]) => isForOtherTool({ apiVersion }));
}
