// Says where a project's files are. With a disk, they are in a folder that the learner owns, because an uninstall
// deletes the extension's storage.
import { host } from '#host';
import type * as api from 'vscode';
import { movedText, storedProjectKeys } from '../../../lab-cluster/migrations/stored-projects.ts';
import type { OwnProject, ProjectName } from '../../host/host-types.ts';
import { projectStorage } from '../../host/places.ts';
import { textOf } from '../../lab/errors.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { readSetting } from '../../settings.ts';
import { vscode } from '../../vscode.ts';
import { lessonsFolder, noteProjectFolder } from '../folder-paths.ts';
import { closeMissingFiles, saveFiles } from '../open-files.ts';

export interface ProjectPlace {
  readonly folder: string;
  /** The paths of the notes and the safety copies begin with this. */
  readonly notesPrefix: string;
}

export const NOTES_SUFFIX = '.project.json';
const SETTING = 'kubelab.projectsFolder';

/** A project that cannot be moved stays usable in the extension's storage. */
export async function placeOf(extension: api.ExtensionContext, project: ProjectName): Promise<ProjectPlace> {
  const storedPlace = placeInStorage(extension, project);
  const stored = host.path.dirname(storedPlace.folder);
  if (host.ownProject === undefined) return storedPlace;
  let own: OwnProject;
  let movedTo: string | undefined;
  try {
    await saveFiles(stored);
    if (await isStored(extension, project))
      movedTo = await host.moveProject?.(projectsFolder(), { ...project, stored });
    own = await host.ownProject(projectsFolder(), project);
  } catch (error) {
    const problem = `because ${textOf(error).replace(/\.$/, '')}. Repair that, or choose another folder in the setting ${SETTING}.`;
    if (!(await isStored(extension, project)))
      throw new Error(`Your project cannot be saved in ${shownRoot()}, ${problem}`, { cause: error });
    void showWarning(
      `Your project could not be moved to ${shownRoot()}, ${problem} Until then, uninstalling Kubelab would delete it.`,
    );
    return storedPlace;
  }
  noteProjectFolder(extension, own.folder);
  if (movedTo !== undefined) {
    void showInformation(movedText(project.name, own.folder, movedTo));
    await closeMissingFiles(stored);
  }
  return placeOnDisk(own, project);
}

/** Unlike `placeOf`, it creates and moves nothing. The folder of a project that has not begun does not exist. */
export async function presentPlaceOf(extension: api.ExtensionContext, project: ProjectName): Promise<ProjectPlace> {
  const own = await host.findProject?.(projectsFolder(), project);
  return own === undefined ? placeInStorage(extension, project) : placeOnDisk(own, project);
}

function placeInStorage(extension: api.ExtensionContext, { key, name }: ProjectName): ProjectPlace {
  const folder = host.path.join(lessonsFolder(projectStorage(extension)), key, name);
  return { folder, notesPrefix: folder };
}

function placeOnDisk({ folder, notes }: OwnProject, { name }: ProjectName): ProjectPlace {
  return { folder, notesPrefix: host.path.join(notes, name) };
}

/** The projects in the extension's storage: all of them in a browser, and elsewhere those that have not been moved. */
export async function storedProjects(extension: api.ExtensionContext): Promise<readonly ProjectName[]> {
  const course = lessonsFolder(projectStorage(extension));
  const projects: ProjectName[] = [];
  for (const key of await storedKeys(extension)) {
    // Another window may move or remove the folder meanwhile.
    const entries = await host.files.list(host.path.join(course, key)).catch(() => []);
    const notes = entries.find(({ name }) => name.endsWith(NOTES_SUFFIX));
    if (notes !== undefined) projects.push({ key, name: notes.name.slice(0, -NOTES_SUFFIX.length) });
  }
  return projects;
}

/**
 * Runs when the extension is activated, because the learner may uninstall the extension without opening a milestone
 * again.
 */
export async function moveStoredProjects(extension: api.ExtensionContext): Promise<void> {
  for (const project of await storedProjects(extension)) await placeOf(extension, project);
}

async function isStored(extension: api.ExtensionContext, { key }: ProjectName): Promise<boolean> {
  return (await storedKeys(extension)).includes(key);
}

async function storedKeys(extension: api.ExtensionContext): Promise<readonly string[]> {
  const course = lessonsFolder(projectStorage(extension));
  const entries = (await host.files.exists(course)) ? await host.files.list(course) : [];
  return storedProjectKeys(entries.map(({ name }) => name));
}

/** Throws an error whose message continues "because" if the setting is no absolute path. */
export function projectsFolder(): string {
  const folder = shownRoot();
  if (!host.path.isAbsolute(folder)) throw new Error('that path is not absolute, and does not begin with ~/');
  return folder;
}

function shownRoot(): string {
  const chosen = readSetting(vscode.workspace.getConfiguration(), SETTING).trim() || '~/Kubelab';
  return /^~(?:$|[/\\])/.test(chosen) ? host.path.join(host.pathOf(host.homeFolder()), chosen.slice(1)) : chosen;
}
