// Gives one version of a project the dependencies that its charts lack.
import { listFiles } from '../../manifests/project/files/listing.ts';
import { isRepository, rootOf } from '../../manifests/project/project-root.ts';
import { SharedRenderings } from '../../manifests/sources/shared-renderings.ts';
import type { Fetching } from '../../unix/download-types.ts';
import { readWithDependencies } from '../try/with-dependencies.ts';
import type { ChangeSide } from './change-types.ts';

const MAX_SEARCHED = 50_000;

/**
 * `notes` say why a dependency was not downloaded. The result shares its renderings with `other`, and with later
 * readings.
 */
export function* sideWithDependencies(
  side: ChangeSide,
  other?: ChangeSide,
): Fetching<ChangeSide & { readonly notes: readonly string[] }> {
  if (!hasRemoteDependencies(side)) return { ...side, notes: [] };
  const request = { ...side.request, renderings: other?.request.renderings ?? new SharedRenderings() };
  const { project, downloadNotes } = yield* readWithDependencies(request, side.files);
  return {
    request,
    files: project.files,
    notes: downloadNotes === undefined ? [] : [...downloadNotes, ...project.errors],
  };
}

/** Most projects have none, and this search costs less than rendering their charts once more. */
function hasRemoteDependencies({ request, files }: ChangeSide): boolean {
  const root = rootOf(request, files);
  return [...new Set([...request.paths, ...(isRepository(root, files) ? [root] : [])])].some((top) =>
    listFiles(files, top, { limit: MAX_SEARCHED }).paths.some(
      (path) =>
        /\/(?:Chart|requirements)\.yaml$/.test(path) &&
        /\brepository"?:\s*["']?(?!file:)[\w@]/.test(files.text(path) ?? ''),
    ),
  );
}
