// Chooses the files for a new link, and the folder for those of an opened one.
import { host } from '#host';
import { toByteArray } from '../../lab-cluster/base/text/byte-text.ts';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { utf8ByteText, utf8Text } from '../../lab-cluster/base/text/utf8.ts';
import { isEqual } from '../../lab-cluster/clients/kubectl/values.ts';
import { decodeText } from '../../lab-cluster/clients/manifests/file-text.ts';
import { isLinkPath, type Link, LINK_LIMITS } from '../../lab-cluster/features/links/link-format.ts';
import type { App } from '../app.ts';
import { globalStorage } from '../host/places.ts';
import { isInside, lessonsFolder } from '../lessons/folder-paths.ts';
import { LearnerFiles } from '../lessons/learner-files.ts';
import { EditorFolder } from '../terminal/editor-folder.ts';
import { contentProblem, folded, nameProblem } from '../terminal/file-names.ts';
import { FolderReader } from '../terminal/folder-reader.ts';
import { vscode } from '../vscode.ts';
import type { LinkScreen, Work } from './link-support.ts';

/** In other commands, `.` does not mean the manifests of the folder. */
const SENDS_FOLDER = /(?:\s-[fk]|--filename|kustomize(?: build)?|\b(?:helm|kubelab) [^|;&\n]*)[ =]\.\/?(?:[\s;|&]|$)/;

type SharedFiles = Pick<Link, 'files' | 'open'> & { readonly leftOut: readonly string[] };

/** Of a real workspace it takes only the files that the commands name, and the visible manifests. */
export async function filesToShare(
  { terminals, extension }: App,
  commands: Work['commands'],
  { isPlayground }: LinkScreen,
): Promise<SharedFiles> {
  const folder = terminals.workingFolder;
  if (folder === undefined) return { files: {}, leftOut: [] };
  const { updates } = await new FolderReader(new EditorFolder(folder)).read();
  const all = new Map(updates.flatMap(({ path, entry }) => (typeof entry === 'string' ? [[path, entry] as const] : [])));
  const pathOf = (uri: vscode.Uri | undefined): readonly string[] =>
    uri?.scheme === folder.scheme ? [posix.relative(folder.path, uri.path)] : [];
  const visible = vscode.window.visibleTextEditors.flatMap(({ document }) => pathOf(document.uri)).filter((path) => /\.ya?ml$/.test(path));
  const takesAll = isPlayground || isInside(lessonsFolder(globalStorage(extension)), host.pathOf(folder));
  const chosen = takesAll
    ? [...all.keys()]
    : namedFiles(all, [
        ...visible,
        ...commands.flatMap(({ line, file }) => [
          ...wordsOf(line).filter((word) => !/^[./]+$/.test(word) || SENDS_FOLDER.test(line)),
          ...pathOf(file),
        ]),
      ]);
  const files = new Map<string, string>();
  const check = createNameCheck();
  for (const path of chosen) {
    const bytes = withoutUtf16(all.get(path) ?? '');
    const text = utf8Text(bytes);
    const isText = !bytes.includes('\0') && utf8ByteText(text) === bytes;
    if (isText && files.size < LINK_LIMITS.files && isLinkPath(path) && check(path, text) === undefined) files.set(path, text);
  }
  const open = visible.find((path) => files.has(path));
  return { files: Object.fromEntries(files), ...(open !== undefined && { open }), leftOut: chosen.filter((path) => !files.has(path)) };
}

/** A link holds UTF-8, but PowerShell writes manifests in UTF-16. */
function withoutUtf16(bytes: string): string {
  return /^(?:\xff\xfe|\xfe\xff)/.test(bytes) ? utf8ByteText(decodeText(toByteArray(bytes))) : bytes;
}

/** The name of a folder stands for its manifests, or for all files of its chart. A kustomization names further files. */
function namedFiles(all: ReadonlyMap<string, string>, words: readonly string[]): readonly string[] {
  const names = new Set(words.map((word) => posix.join('.', word)));
  const found = new Set<string>();
  for (const name of names) {
    const own = name.replace(/\/$/, '');
    const below = own === '.' ? '' : `${own}/`;
    const isChart = all.has(`${below}Chart.yaml`);
    for (const [path, text] of all) {
      const isPart = path.startsWith(below) && (isChart || /^[^/]*\.ya?ml$/.test(path.slice(below.length)));
      if (found.has(path) || (path !== own && !isPart)) continue;
      found.add(path);
      if (/(?:^|\/)kustomization\.ya?ml$/.test(path)) for (const word of wordsOf(text)) names.add(posix.join(path, '..', word));
    }
  }
  return [...found].sort();
}

function wordsOf(text: string): readonly string[] {
  const words = text.match(/'[^'\n]+'|"[^"\n]+"|[^\s=|;<>,[\]'"]+/g) ?? [];
  return words.map((word) => word.replace(/^['"]|['"]$/g, '')).filter((word) => !word.startsWith('/'));
}

/** Throws an error for a file that some computer cannot or must not have, so that a link opens everywhere or nowhere. */
export function checkFileNames(files: Link['files']): void {
  const check = createNameCheck();
  for (const [path, text] of Object.entries(files)) {
    const problem = check(path, text);
    if (problem !== undefined) throw new Error(`its file ${JSON.stringify(path)} is not allowed: ${problem}`);
  }
}

function createNameCheck(): (path: string, text: string) => string | undefined {
  /** The paths of folders end with a slash. */
  const spellings = new Map<string, string>();
  return (path, text) => {
    const names = path.split('/');
    for (const [index, name] of names.entries()) {
      const own = names.slice(0, index + 1).join('/');
      const spelling = own === path ? own : `${own}/`;
      const other = spellings.get(folded(own)) ?? spelling;
      const problem = other === spelling ? nameProblem(name, 'win32') : `some disks take ${spelling} for ${other}`;
      if (problem !== undefined) return problem;
      spellings.set(folded(own), spelling);
    }
    return contentProblem(path, text);
  };
}

/** A new folder, or one that has exactly these files. It lies beside those of lessons, whose terminals reach no other real folder. */
export async function freeFolder({ extension }: App, files: Link['files']): Promise<LearnerFiles> {
  const digest = host.sha256(JSON.stringify(files));
  for (let number = 1; ; number++) {
    const own = await LearnerFiles.open(globalStorage(extension), `links/${digest}/${number}/link`);
    if (!(await host.files.exists(own.folder)) || isEqual(await own.read().catch(() => undefined), files)) return own;
  }
}
