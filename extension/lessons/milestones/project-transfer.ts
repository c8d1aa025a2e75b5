// Puts projects into a copy of the learner's progress, and takes them out again.
import { host } from '#host';
import type * as vscode from 'vscode';
import type { ExportedProject, ImportedProject } from './exported-project.ts';
import { ProjectFolder } from './project-folder.ts';
import { storedProjects } from './project-place.ts';

/** Only the projects that have no folder of the learner's own. Their safety copies stay behind. */
export async function exportProjects(extension: vscode.ExtensionContext): Promise<readonly ExportedProject[]> {
  const projects: ExportedProject[] = [];
  for (const project of await storedProjects(extension)) {
    const folder = await ProjectFolder.named(extension, project);
    const { begun, passed } = await folder.notes();
    projects.push({ ...project, begun, passed, files: await folder.bytes() });
  }
  return projects;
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
