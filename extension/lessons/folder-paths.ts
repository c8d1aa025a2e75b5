// Says where the files of lessons are, and compares paths of this computer.
import { host } from '#host';
import type * as vscode from 'vscode';
import { globalStorage, projectStorage } from '../host/places.ts';

const projectFoldersKey = 'kubelab.course.projectFolders';

/** Has the learner's folder of each lesson. `storage`: the folder of the extension for all windows. */
export function lessonsFolder(storage: string): string {
  return host.path.join(storage, 'course');
}

/** Whether a file or folder belongs to a lesson or a project. */
export function isOfCourse(extension: vscode.ExtensionContext, path: string): boolean {
  const isOfProject = projectFolders(extension).some(
    (folder) => host.path.relative(folder, path) === '' || isInside(folder, path),
  );
  return (
    isOfProject ||
    [globalStorage(extension), projectStorage(extension)].some((storage) => isInside(lessonsFolder(storage), path))
  );
}

/**
 * The learner's own folders that Kubelab has opened for projects. Other folders beside them are not the course's, and
 * need trust.
 */
export function projectFolders({ globalState }: vscode.ExtensionContext): readonly string[] {
  return globalState.get(projectFoldersKey, []);
}

export function noteProjectFolder(extension: vscode.ExtensionContext, folder: string): void {
  const known = projectFolders(extension);
  if (!known.includes(folder)) void extension.globalState.update(projectFoldersKey, [...known, folder]);
}

/**
 * The folder of the shared link that has this path, which has slashes. It stays a stranger's folder after its cluster
 * has ended.
 */
export function linkFolderOf(path: string): string | undefined {
  return /^.*?\/course\/[\da-f]{8}\/link(?=\/|$)/.exec(path)?.[0];
}

export function isInside(folder: string, file: string): boolean {
  const relative = host.path.relative(folder, file);
  return relative !== '' && relative.split(host.path.sep)[0] !== '..' && !host.path.isAbsolute(relative);
}
