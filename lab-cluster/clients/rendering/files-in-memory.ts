// Source files whose contents a caller has already.
import { decodeUtf8, utf8Bytes } from '../../base/text/utf8.ts';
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
      return typeof content === 'object' ? decodeUtf8(content) : content;
    },
    bytes(path) {
      const content = contents.get(path);
      return typeof content === 'string' ? Uint8Array.from(utf8Bytes(content)) : content;
    },
    names: (folder) => (folders.has(folder) ? [...(folders.get(folder) ?? [])] : undefined),
  };
}
