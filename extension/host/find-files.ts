// Finds files of the workspace in a browser. VS Code's own search never answers for a file system that brings no search
// provider.
import { vscode } from '../vscode.ts';
import { globTest } from '../../lab-cluster/base/text/glob.ts';

const SEARCHABLE = ['file', 'vscode-vfs', 'vscode-remote'];
/** Each folder may be a request. The nearest ones come first. */
const MAX_FOLDERS = 500;

export async function findFiles(
  include: string,
  exclude: string | null | undefined,
  limit: number,
): Promise<vscode.Uri[]> {
  const roots = (vscode.workspace.workspaceFolders ?? []).map(({ uri }) => uri);
  if (roots.every(({ scheme }) => SEARCHABLE.includes(scheme)))
    return vscode.workspace.findFiles(include, exclude, limit);
  const start = /^(?:[\w.-]+\/)*/.exec(include)?.[0] ?? '';
  const queue = roots.map((root) => ({ folder: vscode.Uri.joinPath(root, start.slice(0, -1)), below: start }));
  const isIncluded = globTest(include);
  const isExcluded = exclude ? globTest(exclude) : () => false;
  const found: vscode.Uri[] = [];
  for (const { folder, below } of queue) {
    for (const [name, type] of await Promise.resolve(vscode.workspace.fs.readDirectory(folder)).catch(() => [])) {
      const [uri, path] = [vscode.Uri.joinPath(folder, name), below + name];
      if (name === '.git' || isExcluded(path)) continue;
      if (type === vscode.FileType.File && isIncluded(path) && found.push(uri) === limit) return found;
      if (type === vscode.FileType.Directory && include.includes('**') && queue.length < MAX_FOLDERS)
        queue.push({ folder: uri, below: `${path}/` });
    }
  }
  return found;
}
