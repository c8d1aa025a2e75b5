// Reads the manifests and the image files that the arguments of `kubelab check` and `kubelab draw` name.
import { readText } from '../clients/manifests/manifest-file.node.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { ImageCatalogue } from '../index.ts';
import type { Source } from './check-file.ts';
import { readImageFolder } from './image-folder.ts';
import { manifestFiles } from './manifest-folder.ts';

/** All files are in memory together, because any of them may have a definition. */
const MAX_CHARACTERS = 256_000_000;

/** Prints the errors of the image files, and then returns undefined. */
export function catalogueOf(folder: string | undefined, output: Output): ImageCatalogue | undefined {
  try {
    return new ImageCatalogue(folder === undefined ? [] : readImageFolder(folder));
  } catch (error) {
    output.err(`error: ${error instanceof Error ? error.message : String(error)}`);
    return undefined;
  }
}

/** `isSkipped` is asked about the files that were found in a folder. */
export function readSources(
  files: readonly string[],
  isSkipped: (file: string) => boolean,
): { readonly sources: readonly Source[]; readonly errors: readonly string[] } {
  const sources: Source[] = [];
  const errors: string[] = [];
  const attempt = <T>(file: string, read: (file: string) => T): T | undefined => {
    try {
      return read(file);
    } catch (error) {
      errors.push(`the path "${file}" cannot be read: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  };
  const refuse = (link: string): void => void errors.push(`"${link}" is a link out of its folder, so it is not read. Name it to check it`);
  let characters = 0;
  for (const named of new Set(files)) {
    for (const file of attempt(named, () => manifestFiles(named, refuse)) ?? []) {
      if (file !== named && isSkipped(file)) continue;
      const text = attempt(file, readText);
      // Most JSON files in a folder belong to other tools.
      if (text === undefined || (file !== named && /\.json$/i.test(file) && !/"(?:apiVersion|kind)"/.test(text))) continue;
      characters += text.length;
      if (characters > MAX_CHARACTERS) return { sources: [], errors: ['the files have more than 256 MB together. Check them in parts'] };
      sources.push({ file, text, named });
    }
  }
  return { sources, errors };
}
