// Puts projects into a copy of the learner's progress, and takes them out again.
import { host } from '#host';
import type * as vscode from 'vscode';
import type { ProjectName } from '../../host/host-types.ts';
import { type ExportedProject, type ImportedProject, importProblem } from './exported-project.ts';
import { ProjectFolder } from './project-folder.ts';
import { presentPlaceOf, storedProjects } from './project-place.ts';

/**
 * The projects in the extension's storage, and those of `listed` that the learner has begun. Their safety copies stay
 * behind.
 */
export async function exportProjects(
  extension: vscode.ExtensionContext,
  listed: readonly ProjectName[],
): Promise<readonly ExportedProject[]> {
  const names = new Map((await storedProjects(extension)).map(({ key, name }) => [key, name]));
  for (const { key, name } of listed)
    if (!names.has(key) && (await isBegun(extension, { key, name }))) names.set(key, name);
  const projects: ExportedProject[] = [];
  for (const [key, name] of names) {
    const folder = await ProjectFolder.named(extension, { key, name });
    const { begun, passed } = await folder.notes();
    // One such file would make the other computer reject all of the progress.
    const files = [...(await folder.bytes())].filter(
      ([path, bytes]) => importProblem(path, host.byteText(bytes)) === undefined,
    );
    projects.push({ key, name, begun, passed, files: new Map(files) });
  }
  return projects;
}

/** A wrong setting for the projects folder must not stop an export. */
async function isBegun(extension: vscode.ExtensionContext, project: ProjectName): Promise<boolean> {
  const place = await presentPlaceOf(extension, project).catch(() => undefined);
  return place !== undefined && host.files.exists(place.folder);
}

/** Resolves to sentences that say where the files are now, and which were skipped. */
export async function importProject(extension: vscode.ExtensionContext, project: ImportedProject): Promise<string> {
  const { skipped = [] } = project;
  const place = await importFiles(extension, project);
  if (skipped.length === 0) return place;
  return `${place} Kubelab skipped ${skipped.join(', ')}, because this computer doesn't allow such a name, or takes it for that of another file.`;
}

async function importFiles(extension: vscode.ExtensionContext, project: ExportedProject): Promise<string> {
  const folder = await ProjectFolder.named(extension, project);
  if ((await folder.import(project)) === 'as a copy')
    return `Your project ${project.name} keeps its files. To use the imported ones, click Restore under “Your files” in a milestone.`;
  if (host.ownProject === undefined) return `The files of your project ${project.name} are here too.`;
  return `Your project ${project.name} is in ${folder.files.folder}.`;
}
