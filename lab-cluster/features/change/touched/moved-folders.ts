// Finds the old name of a named folder that the change renames or moves.
import { listFiles } from '../../../manifests/project/files/listing.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import type { ChangeSide } from '../change-types.ts';

/** As Git's default for renames. */
const MIN_LIKENESS = 0.5;

/** The old side with those names. Undefined if no named folder has moved. */
export function withOldNames(before: ChangeSide, after: ChangeSide, root: string): ChangeSide | undefined {
  const { request, files } = before;
  const added = request.paths.filter(
    (path) => files.names(path) === undefined && after.files.names(path) !== undefined,
  );
  if (added.length === 0) return undefined;
  const gone = listFiles(files, root).folders.filter(
    (folder) => !after.files.names(folder)?.length && !request.paths.includes(folder),
  );
  const oldNameOf = (path: string): string => {
    const names = listFiles(after.files, path).paths.map((file) => file.slice(path.length));
    const lines = linesIn(after.files, path, names);
    const scored = gone.map((folder) => ({
      folder,
      shared: [...linesIn(files, folder, names)].filter((line) => lines.has(line)).length,
    }));
    const [best] = scored.sort((a, b) => b.shared - a.shared);
    return best !== undefined && best.shared > lines.size * MIN_LIKENESS ? best.folder : path;
  };
  const paths = request.paths.map((path) => (added.includes(path) ? oldNameOf(path) : path));
  return paths.join() === request.paths.join() ? undefined : { request: { ...request, paths }, files };
}

function linesIn(files: SourceFiles, folder: string, names: readonly string[]): ReadonlySet<string> {
  return new Set(
    names.flatMap((name) => (files.text(folder + name)?.match(/\S.*/g) ?? []).map((line) => `${name} ${line}`)),
  );
}
