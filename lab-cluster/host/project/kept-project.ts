// Keeps the last project, because one click asks several questions about the same files.
import { loadProject } from '../../manifests/project/load-project.ts';
import type { Project, ProjectRequest } from '../../manifests/project/project-types.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import { type NotedFiles, notedFiles } from '../../manifests/sources/noted-files.ts';

export interface KeptProject extends Project {
  readonly request: ProjectRequest;
  readonly noted: NotedFiles;
}

let last: KeptProject | undefined;

export function keptProject(request: ProjectRequest, files: SourceFiles): KeptProject {
  if (last !== undefined && JSON.stringify(last.request) === JSON.stringify(request) && last.noted.agreeWith(files))
    return last;
  const noted = notedFiles(files);
  return (last = { ...loadProject().readProject(request, noted), request, noted });
}
