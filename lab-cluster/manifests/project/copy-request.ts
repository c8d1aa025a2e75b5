// Asks for the old version of a project in another folder, with that version's own values files.
import { folderOf } from '../validation/warnings/folders.ts';
import { isBelow } from '../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { ProjectRequest } from './project-types.ts';

export function requestOfCopy(request: ProjectRequest, paths: readonly string[], files: SourceFiles): ProjectRequest {
  const ownValues = (file: string): string => {
    const candidates = request.paths.flatMap((path) => paths.flatMap((old) => counterpartOf(file, path, old) ?? []));
    return candidates.find((each) => files.text(each) !== undefined) ?? file;
  };
  return {
    ...request,
    paths,
    chart: request.chart && { ...request.chart, valueFiles: request.chart.valueFiles.map(ownValues) },
  };
}

/** With `new/chart` and `old/chart`, the file `new/prod.yaml` has the counterpart `old/prod.yaml`. */
function counterpartOf(file: string, next: string, old: string): string | undefined {
  if (isBelow(file, next)) return old + file.slice(next.length);
  const haveSameName = next.includes('/') && old.endsWith(next.slice(folderOf(next).length));
  return haveSameName ? counterpartOf(file, folderOf(next), folderOf(old)) : undefined;
}
