// Finds the folders of the workspace for which kubelab can create manifests.
import { startingFile } from '../../lab-cluster/manifests/project/compose/compose-files.ts';
import { vscode } from '../vscode.ts';

/** Those with a Compose file or a Dockerfile at their top. */
export async function foldersWithCompose(): Promise<readonly vscode.WorkspaceFolder[]> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  const names = await Promise.all(folders.map(({ uri }) => namesIn(uri)));
  return folders.filter((_, index) => startingFile(names[index] ?? []) !== undefined);
}

/** Empty if the folder can't be read. */
export async function namesIn(folder: vscode.Uri): Promise<readonly string[]> {
  try {
    return (await vscode.workspace.fs.readDirectory(folder)).map(([name]) => name);
  } catch {
    return [];
  }
}
