// Builds a kustomization whose files are given as texts, for programs that have no file system.
import { toByteArray } from '../../../base/text/byte-text.ts';
import { utf8ByteText } from '../../../base/text/utf8.ts';
import type { SourceFiles } from '../../rendering/rendering.ts';
import { pathIn } from './reading/folder.ts';
import { renderOverlay } from './render-overlay.ts';

/** `texts` maps relative paths to contents. Throws an Error if the build fails. */
export function kustomizeFiles(texts: Readonly<Record<string, string>>, folder: string): string {
  const files = filesOfTexts(new Map(Object.entries(texts).map(([path, text]) => [pathIn('/', path), text])));
  const { documents, failures, unknown } = renderOverlay(files, pathIn('/', folder));
  const [failure] = [...failures, ...unknown];
  if (failure !== undefined) throw new Error(failure.message);
  return documents.map(({ text }) => text).join('---\n');
}

/** `texts` maps absolute paths to contents. */
export function filesOfTexts(texts: ReadonlyMap<string, string>): SourceFiles {
  const folders = new Map<string, Set<string>>();
  for (const path of texts.keys())
    for (let rest = path; rest.includes('/'); ) {
      const at = rest.lastIndexOf('/');
      const [folder, name] = [rest.slice(0, at), rest.slice(at + 1)];
      const known = folders.get(folder || '/');
      folders.set(folder || '/', (known ?? new Set<string>()).add(name));
      rest = known === undefined ? folder : '';
    }
  return {
    text: (path) => texts.get(path),
    bytes: (path) => (texts.has(path) ? toByteArray(utf8ByteText(texts.get(path) ?? '')) : undefined),
    names: (folder) => (folders.has(folder) ? [...(folders.get(folder) ?? [])] : undefined),
  };
}
