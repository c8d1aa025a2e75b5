// The files of this computer, for rendering a chart or an overlay.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { readText } from '../manifests/manifest-file.node.ts';
import type { SourceFiles } from '../rendering/rendering.ts';

/** Helm rejects a chart that has more than 100 MiB. */
const MAX_BYTES = 100 * 1024 * 1024;

/** `unsaved` gives the text of a file that is open in an editor. Pipes and devices do not count as files, because reading them may hang. */
export function diskFiles(unsaved: (path: string) => string | undefined = () => undefined): SourceFiles {
  const isFile = (path: string): boolean => {
    const facts = statSync(path, { throwIfNoEntry: false });
    return facts?.isFile() === true && facts.size <= MAX_BYTES;
  };
  return {
    text: (path) => unsaved(path) ?? attempt(() => (isFile(path) ? readText(path) : undefined)),
    bytes(path) {
      const text = unsaved(path);
      return text === undefined ? attempt(() => (isFile(path) ? readFileSync(path) : undefined)) : new TextEncoder().encode(text);
    },
    names: (folder) => attempt(() => (statSync(`${folder}/`, { throwIfNoEntry: false }) ? readdirSync(`${folder}/`).sort() : undefined)),
  };
}

function attempt<T>(read: () => T | undefined): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
