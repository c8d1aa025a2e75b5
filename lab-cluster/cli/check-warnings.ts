// Finds the warnings about the applications in the files of `kubelab check`.
import type { Application } from '../manifests/application/application.ts';
import { finished } from '../manifests/validation/manifest-reader.ts';
import type { Problem } from '../manifests/validation/manifest-types.ts';
import { FileWarnings, type WarningOptions } from '../manifests/validation/warnings/file-warnings.ts';
import { applicationFolderOf } from '../manifests/validation/warnings/folders.ts';
import type { PlacedDocument } from '../manifests/validation/warnings/written-document.ts';
import type { ProjectApplication } from '../manifests/project/project-types.ts';
import type { Source } from './check-file.ts';
import { keyOf } from './project-request.ts';

/** The group of the files that the command line names, and of those directly in the folders that it names. */
const NAMED_TOGETHER = 'command line';

export function warningsIn(
  checked: readonly { readonly source: Source; readonly documents: readonly PlacedDocument[] }[],
  options: WarningOptions,
  applications: readonly ProjectApplication[],
): { of(source: Source): readonly Problem[]; model(): Application | undefined } {
  const delivered = new Map(applications.flatMap(deliveredFiles));
  const files = checked.map(({ source: { file, text, named }, documents }) => {
    const key = keyOf(file);
    const isNamed = file === named || applicationFolderOf(key) === applicationFolderOf(`${keyOf(named)}/file`);
    const group = delivered.get(key) ?? (isNamed ? NAMED_TOGETHER : undefined);
    return [key, { text, documents: () => documents, ...(group !== undefined && { group }) }] as const;
  });
  const warnings = new FileWarnings(new Map(files), options);
  return { of: ({ file }) => finished(warnings.of(keyOf(file))), model: () => warnings.modelOfAll() };
}

/** Flux or Argo CD applies these files together, although they lie in several folders. */
function deliveredFiles({
  name,
  parts,
  isDelivered,
}: ProjectApplication): readonly (readonly [file: string, group: string])[] {
  const paths = isDelivered ? parts.flatMap((part) => ('text' in part ? [part.path] : [])) : [];
  return new Set(paths.map(applicationFolderOf)).size > 1 ? paths.map((path) => [path, `application ${name}`]) : [];
}
