// The files of this computer, for rendering a chart or an overlay.
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { sep } from 'node:path';
import { readIfExists } from '../validation/manifest-file.node.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';

/** Helm rejects a chart that has more than 100 MiB. */
const MAX_BYTES = 100 * 1024 * 1024;

/**
 * `unsaved` gives the text of a file that is open in an editor. Pipes and devices do not count as files, because
 * reading them may hang.
 */
export function diskFiles(unsaved: (path: string) => string | undefined = () => undefined): SourceFiles {
  const readBytes = (path: string): Uint8Array | undefined => {
    const facts = statSync(path, { throwIfNoEntry: false });
    if (facts?.isFile() !== true || facts.size > MAX_BYTES) return undefined;
    return facts.size === 0 ? new Uint8Array() : readFileSync(path);
  };
  return {
    text: (path) => unsaved(path) ?? readIfExists(path),
    bytes(path) {
      const text = unsaved(path);
      return text === undefined ? attempt(() => readBytes(path)) : new TextEncoder().encode(text);
    },
    realPath(given) {
      // Without a slash, a drive means its current folder.
      const path = given.includes('/') ? given : `${given}/`;
      if (!existsSync(path)) return undefined;
      // The faster function fails on some drives of Windows.
      const real = attempt(() => realpathSync.native(path)) ?? attempt(() => realpathSync(path));
      // Links can make a path too long to resolve. Such a file counts as being outside every folder.
      return real?.replaceAll(sep, '/') ?? '?';
    },
    names: (folder) =>
      attempt(() =>
        statSync(`${folder}/`, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(`${folder}/`).sort() : undefined,
      ),
  };
}

function attempt<T>(read: () => T | undefined): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
