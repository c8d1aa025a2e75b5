// Chooses the files for a new link, and checks the names of those in an opened one.
import { host } from '#host';
import { isUtf16, validText } from '../../lab-cluster/base/text/file-text.ts';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { validUtf8Text } from '../../lab-cluster/base/text/utf8.ts';
import { KUSTOMIZATIONS } from '../../lab-cluster/manifests/validation/file-role.ts';
import { isLinkPath, type Link, LINK_LIMITS } from '../../lab-cluster/features/links/link-format.ts';
import type { NamedPath } from '../../lab-cluster/index.ts';
import type { App } from '../app.ts';
import { hasPath } from '../host/places.ts';
import { isOfCourse } from '../lessons/folder-paths.ts';
import { EditorFolder } from '../terminal/editor-folder.ts';
import { createNameCheck } from '../terminal/file-names.ts';
import { FolderReader } from '../terminal/folder-reader.ts';
import { vscode } from '../vscode.ts';
import type { LinkScreen, Work } from './link-support.ts';
import { folderPrefix, namedFiles, namesInKustomization, valueFilesIn } from './named-files.ts';

type SharedFiles = Pick<Link, 'files' | 'open'> & { readonly leftOut: readonly string[] };

const MAX_FILE_BYTES = 1024 * 1024;
const SOURCE_FILES = ['Chart.yaml', ...KUSTOMIZATIONS];

/** Of a real workspace it takes only the files that the commands have used, and the visible manifests. */
export async function filesToShare(
  { terminals, extension }: App,
  { commands, paths }: Work,
  { isPlayground }: LinkScreen,
): Promise<SharedFiles> {
  const folder = terminals.workingFolder;
  const manifests = vscode.window.visibleTextEditors.map(({ document }) => document).filter(isManifest);
  const pathOf = (uri: vscode.Uri | undefined): readonly string[] =>
    folder !== undefined && uri?.scheme === folder.scheme
      ? [posix.relative(folder.path, uri.path)].filter(isBelow)
      : [];
  const outside = manifests.filter(({ uri }) => pathOf(uri).length === 0).map(({ uri }) => posix.basename(uri.path));
  if (folder === undefined) return { files: {}, leftOut: outside };
  const disk = new EditorFolder(folder);
  const { updates, problems, cutFolders } = await new FolderReader(disk).read();
  const all = new Map(
    updates.flatMap(({ path, entry }) => (typeof entry === 'string' ? [[path, entry] as const] : [])),
  );
  const visible = manifests.flatMap(({ uri }) => pathOf(uri));
  const used = pathsFrom(folder, paths);
  const names = [
    ...[...visible, ...commands.flatMap(({ file }) => pathOf(file))].map(
      (path): NamedPath => ({ path: path || '.', folders: 'application' }),
    ),
    // The editor's line for helm also names files with values.
    ...commands.flatMap(({ line, file }) => (file !== undefined && line.startsWith('helm ') ? valueFilesIn(line) : [])),
    ...used.filter(({ isUnsure }) => isUnsure !== true),
  ];
  // The reader skips large files and symbolic links, and stops early in a large folder.
  const skipped: string[] = [];
  for (const path of new Set(problems.length === 0 ? [] : names.map((name) => name.path).filter(isBelow))) {
    const facts = all.has(path) ? undefined : await disk.facts(path);
    if (facts?.type === 'file' && facts.sizeBytes <= MAX_FILE_BYTES && visible.includes(path))
      all.set(path, await disk.read(path));
    else if (facts !== undefined && facts.type !== 'folder') skipped.push(path);
  }
  const takesAll = isPlayground || isOfCourse(extension, host.pathOf(folder));
  const { paths: chosen, unmatched } = takesAll ? { paths: [...all.keys()], unmatched: [] } : namedFiles(all, names);
  const bases = chosen.flatMap((path) => namesInKustomization(all, path));
  const incomplete = takesAll ? cutFolders : await incompleteFolders(disk, [...names, ...bases], cutFolders);
  const files = new Map<string, string>();
  const check = createNameCheck();
  for (const path of chosen) {
    const bytes = all.get(path) ?? '';
    // A link holds UTF-8. A file in UTF-8 keeps all its bytes, also a byte order mark.
    const text = isUtf16(bytes) ? validText(bytes) : validUtf8Text(bytes);
    const isText = text !== undefined && !text.includes('\0');
    // A file beside its example has the user's own values, such as the passwords that `kubelab init` writes.
    if (all.has(`${path}.example`)) continue;
    if (isText && files.size < LINK_LIMITS.files && isLinkPath(path) && check(path, text) === undefined)
      files.set(path, text);
  }
  const open = visible.find((path) => files.has(path));
  const absent = unmatched.filter((path) => !incomplete.includes(folderPrefix(path)));
  const unsure = used.flatMap(({ path, isUnsure }) => (isUnsure === true && all.has(path) ? [path] : []));
  const missing = new Set([...chosen, ...visible, ...skipped, ...absent, ...unsure].filter((path) => !files.has(path)));
  const leftOut = [...incomplete.map((path) => `files in ${path || './'}`), ...missing, ...outside];
  return { files: Object.fromEntries(files), ...(open !== undefined && { open }), leftOut };
}

/** The paths of all terminals, relative to the shared folder. */
function pathsFrom(shared: vscode.Uri, reports: Work['paths']): readonly NamedPath[] {
  return reports.flatMap(({ folder, paths }) =>
    paths.map((name) =>
      posix.isAbsolute(name.path)
        ? name
        : { ...name, path: posix.relative(shared.path, posix.join(folder.path, name.path)) || '.' },
    ),
  );
}

/** The named folders whose files the reader has not all seen. Only a chart and `-R` need subfolders. */
async function incompleteFolders(
  disk: EditorFolder,
  names: readonly NamedPath[],
  cutFolders: readonly string[],
): Promise<readonly string[]> {
  const found = new Set<string>();
  for (const { path, folders } of cutFolders.length === 0 ? [] : names) {
    const below = folderPrefix(path);
    if (folders === 'none' || !isBelow(path) || found.has(below)) continue;
    if (path !== '.' && (await disk.facts(path))?.type !== 'folder') continue;
    const entries = await disk.list(below).catch((): readonly string[] => []);
    if (folders === 'source' && !SOURCE_FILES.some((file) => entries.includes(file))) continue;
    const isDeep = folders === 'recursive' || entries.includes('Chart.yaml');
    if (cutFolders.some((cut) => below.startsWith(cut) || (isDeep && cut.startsWith(below)))) found.add(below);
  }
  return [...found];
}

/** The documents that show objects of the cluster are no files. */
function isManifest({ uri, languageId }: vscode.TextDocument): boolean {
  return uri.scheme === 'untitled' ? languageId === 'yaml' : isUserFile(uri) && /\.ya?ml$/.test(uri.path);
}

function isUserFile(uri: vscode.Uri): boolean {
  return hasPath(uri) || vscode.workspace.getWorkspaceFolder(uri) !== undefined;
}

function isBelow(path: string): boolean {
  return !posix.isAbsolute(path) && path.split('/')[0] !== '..';
}

/**
 * Throws an error for a file that some computer cannot or must not have, so that a link opens everywhere or nowhere.
 */
export function checkFileNames(files: Link['files']): void {
  const check = createNameCheck();
  for (const [path, text] of Object.entries(files)) {
    const problem = check(path, text);
    if (problem !== undefined) throw new Error(`its file ${JSON.stringify(path)} is not allowed: ${problem}`);
  }
}

/** Leaves out the files that a link could not have. */
export function allowedFiles(files: Link['files']): Link['files'] {
  const check = createNameCheck();
  const listed = Object.entries(files).slice(0, LINK_LIMITS.files);
  return Object.fromEntries(listed.filter(([path, text]) => isLinkPath(path) && check(path, text) === undefined));
}
