// Reads the files of a folder for a rename, which the manifest worker doesn't have.
import { vscode } from '../../vscode.ts';
import { sourceText } from '../../../lab-cluster/base/text/file-text.ts';
import { isBinary, maxCheckedCharacters } from '../../../lab-cluster/clients/kubectl/yaml-text.ts';
import type {
  LeftPlace,
  Place,
  Renamed,
} from '../../../lab-cluster/manifests/validation/references/reference-types.ts';
import { wordOffsets } from '../../../lab-cluster/manifests/validation/references/words.ts';
import { liveScheme } from '../../../lab-cluster/manifests/validation/live-edit.ts';
import { mayHaveObjects } from '../workspace-files.ts';
import type { FileText } from './refactor-protocol.ts';

const MAX_FILES_IN_FOLDER = 200;

export function rangeOfPlace({ line, column, text }: Place): vscode.Range {
  return new vscode.Range(line, column, line, column + text.length);
}

/**
 * The lines with the old name in the other files of the changed folders: an nginx.conf, an .env file, a script, or
 * JSON.
 */
export async function mentionsBeside({ changes, oldName }: Renamed): Promise<readonly LeftPlace[]> {
  const oneForFolder = new Map(changes.map(({ file }) => [file.replace(/[^/]*$/, ''), vscode.Uri.parse(file)]));
  const lists = await Promise.all(
    [...oneForFolder.values()].map((uri) => textsInFolderOf(uri, (name) => !/\.md$|lock/i.test(name))),
  );
  return lists
    .flat()
    .filter(({ file, text }) => !/\.ya?ml$/.test(file) || !mayHaveObjects(file, text))
    .flatMap(({ file, text }) =>
      text.split(/\r\n?|\n/).flatMap((content, line): LeftPlace[] => {
        const [column] = wordOffsets(content, oldName);
        return column === undefined ? [] : [{ file, line, column, text: oldName, doubt: 'word' }];
      }),
    );
}

/** The text in an editor counts before that on the disk. */
export async function textsInFolderOf(
  file: vscode.Uri,
  isWanted: (name: string) => boolean,
): Promise<readonly FileText[]> {
  if (file.scheme === 'untitled' || file.scheme === liveScheme) return [];
  const { fs, textDocuments } = vscode.workspace;
  const folder = vscode.Uri.joinPath(file, '..');
  const read = async (uri: vscode.Uri): Promise<readonly FileText[]> => {
    if ((await fs.stat(uri)).size > maxCheckedCharacters) return [];
    const text =
      textDocuments.find((each) => each.uri.toString() === uri.toString())?.getText() ??
      sourceText(await fs.readFile(uri));
    return isBinary(text) ? [] : [{ file: uri.toString(), text }];
  };
  const entries = await Promise.resolve(fs.readDirectory(folder)).catch(() => []);
  const names = entries.flatMap(([name, type]) => (type === vscode.FileType.File && isWanted(name) ? [name] : []));
  // A file may vanish meanwhile, or belong to another user.
  const texts = names
    .slice(0, MAX_FILES_IN_FOLDER)
    .map((name) => read(vscode.Uri.joinPath(folder, name)).catch(() => []));
  return (await Promise.all(texts)).flat();
}
