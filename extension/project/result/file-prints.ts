// Fingerprints of the files behind a result, which tell whether they have changed, also while the window was closed.
import { host } from '#host';
import { shownText } from '../../../lab-cluster/base/text/file-text.ts';
import { hashText } from '../../../lab-cluster/base/text/hash-text.ts';
import { posix } from '../../../lab-cluster/base/text/slash-paths.ts';
import { vscode } from '../../vscode.ts';

/** By path. A path that ends with a slash is a folder, and stands for the names of its YAML files. */
export type FilePrints = Readonly<Record<string, number>>;

const YAML = /\.ya?ml$/i;
/** Each one is read again after a reload. Manifests come first. */
const MAX_FILES = 500;
const ABSENT = -1;

/** `manifests` are the files that were applied. A new file beside one of them is a change too. */
export async function printsOf(read: readonly string[], manifests: readonly string[]): Promise<FilePrints> {
  const files = read.toSorted((a, b) => Number(YAML.test(b)) - Number(YAML.test(a))).slice(0, MAX_FILES);
  const paths = [...new Set([...files, ...manifests.filter((path) => YAML.test(path)).map(folderOf)])];
  return Object.fromEntries(await Promise.all(paths.map(async (path) => [path, await printOf(path)])));
}

/** The keys of `prints` that a change of this file or folder can affect. */
export function affectedBy(path: string, prints: FilePrints): readonly string[] {
  return Object.keys(prints).filter(
    (key) => key === path || key.startsWith(`${path}/`) || (YAML.test(path) && key === folderOf(path)),
  );
}

/** The text of an open editor counts, as it does for Apply. */
export async function printOf(path: string): Promise<number> {
  try {
    return hashText(await (path.endsWith('/') ? namesIn(path) : textAt(host.uriOf(path))));
  } catch {
    return ABSENT;
  }
}

function folderOf(path: string): string {
  return `${posix.dirname(path)}/`;
}

async function namesIn(folder: string): Promise<string> {
  const names = (await vscode.workspace.fs.readDirectory(host.uriOf(folder.slice(0, -1)))).map(([name]) => name);
  return JSON.stringify(names.filter((name) => YAML.test(name)).toSorted());
}

/** An editor may change the line ends of a file that it opens. */
async function textAt(uri: vscode.Uri): Promise<string> {
  const edited = vscode.workspace.textDocuments.find((each) => each.isDirty && String(each.uri) === String(uri));
  const text = edited?.getText() ?? shownText(await vscode.workspace.fs.readFile(uri));
  return text.replaceAll('\r\n', '\n');
}
