// Creates, renames and deletes the files and folders of a project. No Explorer shows them in a browser, or in a window
// with another workspace.
import { host } from '#host';
import { folded, nameProblem } from '../../terminal/file-names.ts';
import { vscode } from '../../vscode.ts';
import { closeMissingFiles, saveFiles } from '../open-files.ts';
import type { CourseServices } from '../services.ts';
import type { ProjectFolder } from './project-folder.ts';

const MAX_PATH_LENGTH = 200;

/** Resolves to the path of a new file. `inside`: the folder that the dialog proposes. */
export async function createPath(folder: ProjectFolder, inside: string): Promise<string | undefined> {
  const paths = await folder.paths();
  const typed = await vscode.window.showInputBox({
    title: 'New file or folder',
    prompt: 'Its path in your project. For a folder, end it with a slash.',
    value: inside,
    valueSelection: [inside.length, inside.length],
    validateInput: (text) => (text === inside ? 'Type a name.' : pathProblem(bare(text), paths)),
  });
  if (typed === undefined) return undefined;
  const place = folder.files.pathOf(bare(typed));
  if (typed.trim().endsWith('/')) {
    await vscode.workspace.fs.createDirectory(host.uriOf(place));
    return undefined;
  }
  if (!(await host.files.exists(place))) await host.files.writeText(place, '');
  return bare(typed);
}

/** Resolves to the new path of a file. */
export async function renamePath(folder: ProjectFolder, path: string): Promise<string | undefined> {
  const [{ files }, paths, old] = [folder, await folder.paths(), bare(path)];
  const validateInput = (text: string): string | undefined => {
    if (bare(text).startsWith(`${old}/`)) return `${old} cannot move into itself.`;
    return bare(text) === old ? undefined : pathProblem(bare(text), paths);
  };
  const typed = await vscode.window.showInputBox({
    title: `Rename or move ${old}`,
    prompt: 'Its new path',
    value: old,
    validateInput,
  });
  if (typed === undefined || bare(typed) === old) return undefined;
  const target = files.pathOf(bare(typed));
  await saveFiles(files.folder);
  await vscode.workspace.fs.createDirectory(host.uriOf(host.path.dirname(target)));
  await vscode.workspace.fs.rename(host.uriOf(files.pathOf(old)), host.uriOf(target));
  return path.endsWith('/') ? undefined : bare(typed);
}

export async function deletePath(folder: ProjectFolder, path: string, services: CourseServices): Promise<void> {
  const message = path.endsWith('/') ? `Delete the folder ${bare(path)} with all its files?` : `Delete ${path}?`;
  const detail =
    'Objects in the cluster stay as they are. If you have edited the project, a copy is kept under “Your files”.';
  if (!(await services.confirm({ message, detail, action: 'Delete' }))) return;
  await folder.keepCopy(`you deleted ${path}`);
  await vscode.workspace.fs.delete(host.uriOf(folder.files.pathOf(bare(path))), { recursive: true });
  await closeMissingFiles(folder.files.folder);
}

function bare(path: string): string {
  return path.trim().replace(/\/$/, '');
}

/** The folder may move to any system, so the strictest rules hold. */
function pathProblem(path: string, paths: readonly string[]): string | undefined {
  if (path === '') return 'Type a name.';
  if (path.length > MAX_PATH_LENGTH) return `A path can have at most ${MAX_PATH_LENGTH} characters.`;
  const wrong = path.split('/').find((name) => nameProblem(name, 'win32') !== undefined);
  if (wrong !== undefined)
    return wrong === '' ? 'A slash needs a name before it.' : `A file or folder cannot be named “${wrong}”.`;
  const file = paths.find((other) => path.startsWith(`${other}/`));
  if (file !== undefined) return `${file} is a file, not a folder.`;
  return paths.some((other) => folded(bare(other)) === folded(path)) ? `${path} already exists.` : undefined;
}
