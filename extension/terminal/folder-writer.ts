// Makes the changes of the simulated shell in a real folder. It writes nothing outside the folder, and loses none of the user's files.
import { posix } from 'node:path';
import { vscode } from '../vscode.ts';
import type { FileChange } from '../../lab-cluster/index.ts';
import { textOf } from '../lab/errors.ts';
import { contentOf, FALLBACK_TRASH, isLeftOut, statOf, unsavedDocument } from './folder-reader.ts';

const MOST_BYTES = 20 * 1024 * 1024;
const MOST_CHANGES = 5000;
const MOST_PROBLEMS = 5;

export interface Written {
  /** The paths whose state the real folder now decides. The others exist only in the terminal. */
  readonly settled: readonly string[];
  readonly problems: readonly string[];
}

export async function writeChanges(root: vscode.Uri, changes: readonly FileChange[]): Promise<Written> {
  const settled: string[] = [];
  const problems = new Set<string>();
  if (changes.length > MOST_CHANGES) problems.add(`Only the first ${MOST_CHANGES} of ${changes.length} changed files reach the workspace.`);
  for (const change of changes.slice(0, MOST_CHANGES)) {
    try {
      const problem = await writeChange(root, change);
      if (problem !== undefined) problems.add(problem);
      if (typeof change.entry !== 'string' || problem !== undefined) settled.push(change.path);
    } catch (error) {
      problems.add(`${change.path} has changed only in this terminal: ${textOf(error)}`);
    }
  }
  const rest = problems.size - MOST_PROBLEMS;
  return { settled, problems: [...[...problems].slice(0, MOST_PROBLEMS), ...(rest > 0 ? [`${rest} more files have problems.`] : [])] };
}

/** Throws an error if the path could lead out of the folder. */
export async function uriInside(root: vscode.Uri, path: string): Promise<vscode.Uri> {
  let uri = root;
  for (const name of path.split('/')) {
    if (/^[. ]*$|[\0-\x1f\\]/.test(name)) throw new Error('the workspace cannot have this name');
    if (isLeftOut(name)) throw new Error(`the terminal does not change ${name}`);
    uri = vscode.Uri.joinPath(uri, name);
    const type = (await statOf(uri))?.type ?? 0;
    if ((type & vscode.FileType.SymbolicLink) !== 0) throw new Error(`${name} is a symbolic link in the workspace`);
  }
  return uri;
}

/** Returns a sentence if the result differs from what the shell did. */
async function writeChange(root: vscode.Uri, { path, before, entry }: FileChange): Promise<string | undefined> {
  const { fs } = vscode.workspace;
  const uri = await uriInside(root, path);
  if (entry === true) {
    await fs.createDirectory(uri);
    return undefined;
  }
  const stat = await statOf(uri);
  if (entry === false && stat === undefined) return undefined;
  if (entry === false && stat?.type === vscode.FileType.Directory) {
    if ((await fs.readDirectory(uri)).length > 0) return `${path} stays, because it has files that this terminal has not removed.`;
    await fs.delete(uri);
    return undefined;
  }
  const present = stat?.type === vscode.FileType.File && stat.size <= MOST_BYTES ? await contentOf(uri) : undefined;
  if (entry === false) {
    if (present !== before) return `${path} stays, because it has also changed outside this terminal.`;
    return unsavedDocument(uri) === undefined ? moveToTrash(root, path) : `${path} stays, because it has unsaved changes.`;
  }
  if (entry.length > MOST_BYTES) throw new Error(`it has more than ${MOST_BYTES / 1024 / 1024} MB`);
  if (present === entry) return undefined;
  if (stat === undefined || present === before) {
    await write(uri, Buffer.from(entry, 'latin1'));
    return undefined;
  }
  const copy = await freePath(root, path, '.from-terminal');
  await fs.writeFile(vscode.Uri.joinPath(root, copy), Buffer.from(entry, 'latin1'));
  return `${path} stays, because it has also changed outside this terminal. The terminal's version is in ${copy}.`;
}

/** The shell has seen the unsaved text. Its result replaces that text, as an edit that the user can undo. */
async function write(uri: vscode.Uri, bytes: Buffer): Promise<void> {
  const document = unsavedDocument(uri);
  if (document === undefined) return vscode.workspace.fs.writeFile(uri, bytes);
  const edit = new vscode.WorkspaceEdit();
  edit.replace(uri, new vscode.Range(0, 0, document.lineCount, 0), bytes.toString('utf8'));
  if (!(await vscode.workspace.applyEdit(edit))) throw new Error('the editor rejected the change');
  await document.save();
}

/** Remote workspaces have no trash. */
async function moveToTrash(root: vscode.Uri, path: string): Promise<string | undefined> {
  const { fs } = vscode.workspace;
  const uri = vscode.Uri.joinPath(root, path);
  try {
    if (vscode.env.remoteName === undefined) {
      await fs.delete(uri, { useTrash: true });
      return undefined;
    }
  } catch {
    // This computer or file system has none either.
  }
  const trash = vscode.Uri.joinPath(root, FALLBACK_TRASH);
  const type = (await statOf(trash))?.type;
  if (type !== undefined && type !== vscode.FileType.Directory) throw new Error(`${FALLBACK_TRASH} is not a folder`);
  await fs.createDirectory(trash);
  await fs.rename(uri, vscode.Uri.joinPath(trash, await freePath(trash, posix.basename(path), '')));
  return `This workspace has no trash, so removed files go to its folder ${FALLBACK_TRASH}.`;
}

/** `web.yaml` becomes `web.MARK.yaml`, with a number if that exists. */
async function freePath(root: vscode.Uri, path: string, mark: string): Promise<string> {
  const extension = posix.extname(path);
  for (let number = 1; ; number++) {
    const free = `${path.slice(0, path.length - extension.length)}${mark}${number === 1 ? '' : `-${number}`}${extension}`;
    if ((await statOf(vscode.Uri.joinPath(root, free))) === undefined) return free;
  }
}
