// Source files whose contents a caller has already.
import { toByteArray } from '../../base/text/byte-text.ts';
import { sourceText } from '../../base/text/file-text.ts';
import { utf8ByteText } from '../../base/text/utf8.ts';
import type { SourceFiles } from './rendering.ts';

/** The keys are absolute paths. */
export function filesInMemory(given: Readonly<Record<string, string | Uint8Array>>): SourceFiles {
  const contents = new Map(Object.entries(given));
  const folders = new Map<string, Set<string>>();
  for (const path of contents.keys()) {
    const names = path.split('/');
    for (let depth = 1; depth < names.length; depth++) {
      const folder = names.slice(0, depth).join('/') || '/';
      folders.set(folder, (folders.get(folder) ?? new Set<string>()).add(names[depth] ?? ''));
    }
  }
  return {
    text(path) {
      const content = contents.get(path);
      return typeof content === 'object' ? sourceText(content) : content;
    },
    bytes(path) {
      const content = contents.get(path);
      return typeof content === 'string' ? toByteArray(utf8ByteText(content)) : content;
    },
    names: (folder) => (folders.has(folder) ? [...(folders.get(folder) ?? [])] : undefined),
  };
}
