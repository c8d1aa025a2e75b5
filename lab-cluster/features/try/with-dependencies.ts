// Reads a project with the dependencies that its charts lack. They stay in memory, so the user's folder does not
// change.
import { loadHelm } from '../../clients/helm/load-helm.ts';
import { folderOf } from '../../manifests/validation/warnings/folders.ts';
import { loadProject } from '../../manifests/project/load-project.ts';
import type { ProjectRequest } from '../../manifests/project/project-types.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { Fetching } from '../../unix/download-types.ts';
import type { TryRequest } from './try-types.ts';

export function* readWithDependencies(
  given: ProjectRequest,
  files: SourceFiles,
): Fetching<Pick<TryRequest, 'project' | 'downloadNotes'>> {
  const { readProject } = loadProject();
  const request = { ...given, findsNamespace: true };
  const first = readProject(request, files);
  const charts = first.applications
    .flatMap(({ alternativeTo, parts }) => (alternativeTo === undefined ? parts : []))
    .flatMap((part) => ('rendered' in part ? (part.rendered.chart ?? []) : []))
    .filter(({ missing }) => missing.some(({ isEnabled }) => isEnabled))
    .flatMap(({ parts }) => parts.map(({ chart }) => chart));
  if (charts.length === 0 || first.errors.length > 0) return { project: first };
  const { archives, notes, errors } = yield* loadHelm().missingArchives(charts);
  const project = archives.size === 0 ? first : readProject(request, withArchives(files, archives));
  return { project: { ...project, errors: [...project.errors, ...errors] }, downloadNotes: notes };
}

function withArchives(files: SourceFiles, archives: ReadonlyMap<string, Uint8Array>): SourceFiles {
  const added = [...archives.keys()].flatMap((path) => [path, folderOf(path)]);
  return {
    text: (path) => files.text(path),
    bytes: (path) => archives.get(path) ?? files.bytes(path),
    realPath: (path) => files.realPath?.(path),
    names(folder) {
      const more = added.filter((path) => folderOf(path) === folder).map((path) => path.slice(folder.length + 1));
      return more.length === 0 ? files.names(folder) : [...new Set([...(files.names(folder) ?? []), ...more])];
    },
  };
}
