// Finds the files of its image that a pod's command line reads, for images whose files are unknown.
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { Volume } from '../../../unix/files/volume.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { putFile, putProgram, UNKNOWN_PROGRAM } from './image-files.ts';

const MAX_CHARACTERS = 100_000;
const MAX_FILES = 100;
const SOURCE = /(?:^|[;&\n]|-[a-z]*c )[ \t]*(?:\.|source)[ \t]+["']?(\/[\w./+-]+)/g;
const COPY = /(?:^|[\s;&|(/])cp((?:[ \t]+[^\s;&|]+)+)/g;
/** `/app`, `/app/` and `/app/*`, but no variables and no other patterns. */
const COPIED_PATH = /^(\/[\w.+-]+(?:\/[\w+-][\w.+-]*)*)(\/[.*]?)?$/;
/** Images bring no files here. */
const RUNTIME_FOLDERS = /^\/(?:dev|proc|run|sys|tmp|var\/run)(?:\/|$)/;
export const PLACEHOLDER = 'kubelab simulates this image and does not know its files.\n';

/** The libraries that a script loads with `.` or `source`, and that it neither creates nor looks for. */
export function loadedLibraries(words: readonly string[]): readonly string[] {
  const text = textOf(words);
  return [...text.matchAll(SOURCE)]
    .slice(0, MAX_FILES)
    .map(([, path = '']) => path)
    .filter((path) => !RUNTIME_FOLDERS.test(path) && text.indexOf(path) === text.lastIndexOf(path));
}

/**
 * Adds what the command line copies out of the image, as init containers do with pages and programs.
 * Simplified: a folder has one page, a file in a folder `bin` is an unknown program, and any other file has one line.
 */
export function expectCopiedFiles(volume: Volume, words: readonly string[]): void {
  const files = filesOf(volume, { nowS: 0 });
  const text = textOf(words);
  for (const { 1: rest = '', index } of [...text.matchAll(COPY)].slice(0, MAX_FILES)) {
    const operands = rest.trim().replaceAll(/["']/g, '').split(/\s+/);
    const isRecursive = operands.some((word) => /^-(?:[a-zA-Z]*[arR]|-recursive|-archive)/.test(word));
    for (const source of operands.slice(0, -1).slice(0, MAX_FILES)) {
      const [, path, ending] = COPIED_PATH.exec(source) ?? [];
      // An earlier command may create the file.
      if (
        path === undefined ||
        RUNTIME_FOLDERS.test(path) ||
        text.indexOf(path) < index ||
        files.facts(toBytes(path)).ok
      )
        continue;
      if (ending === undefined && /\/s?bin\/[^/]+$/.test(path)) putProgram(volume, path, UNKNOWN_PROGRAM);
      else
        putFile(volume, toBytes(isRecursive || ending !== undefined ? `${path}/index.html` : path), PLACEHOLDER, 0o644);
    }
  }
}

function textOf(words: readonly string[]): string {
  return words.join(' ').slice(0, MAX_CHARACTERS);
}
