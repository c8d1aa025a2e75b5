// Reads and writes the user's files for the web workers.
import { MAX_FILE_BYTES } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { cleanPath } from '../../lab-cluster/base/text/clean-path.ts';
import type { FileContent, WantedFile } from '../../lab-cluster/manifests/sources/fetched-files.ts';
import type { FileService } from '../../lab-cluster/manifests/sources/file-requests.ts';
import { uriOfPath } from './browser-files.ts';

/** `mayRead`: a kustomization can name any path, and a path can stand for any URI, also one of another server. */
export function createWorkerFiles(mayRead: (uri: vscode.Uri) => boolean): FileService {
  const contentOf = async ({ type, path }: WantedFile): Promise<FileContent> => {
    const { fs } = vscode.workspace;
    const uri = uriOfPath(cleanPath(path || '/'));
    if (!mayRead(uri)) return undefined;
    const stat = await fs.stat(uri);
    if ((stat.type & vscode.FileType.SymbolicLink) !== 0) return 'link';
    if (type === 'file')
      return stat.type === vscode.FileType.File && stat.size <= MAX_FILE_BYTES ? fs.readFile(uri) : undefined;
    return stat.type === vscode.FileType.Directory
      ? (await fs.readDirectory(uri)).map(([name]) => name).sort()
      : undefined;
  };
  return {
    contents: (wanted) => Promise.all(wanted.map((each) => contentOf(each).catch(() => undefined))),
    async read({ path, maxBytes }) {
      const { fs } = vscode.workspace;
      return (await fs.stat(uriOfPath(path))).size > maxBytes ? undefined : fs.readFile(uriOfPath(path));
    },
    write: async ({ path, bytes }) => vscode.workspace.fs.writeFile(uriOfPath(path), bytes),
  };
}
