// Reads the descriptions of the user's own container images from a folder of YAML files. All errors are thrown as one.
import { lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { decodeText } from '../base/text/file-text.ts';
import { expectedMessage } from '../base/text/internal-error.ts';
import { isBelow } from '../clients/rendering/is-below.ts';
import { type ImageDefinition, readImageText } from '../index.ts';
import { IMAGE_FOLDER, rootOf } from '../manifests/project/project-root.ts';
import { diskFiles } from '../manifests/sources/disk-files.node.ts';
import { keyOf } from './project-request.ts';

const MAX_FILES = 1_000;
const MAX_BYTES = 1_000_000;

/**
 * The image files in .kubelab/images of the project that `paths` belong to, then those in the folder `given` of the
 * flag --images. A later file replaces an earlier one for the same image.
 */
export function readUserImages(given: string | undefined, paths: readonly string[]): readonly ImageDefinition[] {
  const found = projectImageFolder(paths);
  const isGiven = found !== undefined && given !== undefined && keyOf(found) === keyOf(given);
  return [
    ...(found === undefined || isGiven ? [] : readProjectImages(found)),
    ...(given === undefined ? [] : readImageFolder(given)),
  ];
}

/** The nearest one at or above the first path. The search ends at the top of the project, or of the working folder. */
function projectImageFolder(paths: readonly string[]): string | undefined {
  const [files, workingFolder] = [diskFiles(), keyOf('.')];
  const start = keyOf(paths.find((each) => each !== '-') ?? '.');
  const root = rootOf({ paths: [start], workingFolder }, files);
  for (let key = start; isBelow(key, root) || isBelow(key, workingFolder); key = key.slice(0, key.lastIndexOf('/'))) {
    const folder = `${key}/${IMAGE_FOLDER}`;
    if (files.names(folder) !== undefined) return path.relative('', folder);
    if (!key.includes('/')) break;
  }
  return undefined;
}

/** The user hasn't named this folder, and it may come from a stranger. So no link may lead to other files. */
function readProjectImages(folder: string): readonly ImageDefinition[] {
  const names = filesIn(folder, 'the folder');
  const link = [path.dirname(folder), folder, ...names.map((name) => path.join(folder, name))].find((each) =>
    lstatSync(each).isSymbolicLink(),
  );
  if (link !== undefined) throw new Error(`${link} is a link. To read it anyway, add --images ${folder}`);
  return names.length === 0 ? [] : readImageFolder(folder, 'the folder');
}

/** `setting` comes before the folder in errors. */
export function readImageFolder(folder: string, setting = '--images'): readonly ImageDefinition[] {
  const names = filesIn(folder, setting);
  if (names.length === 0) throw new Error(`${setting} ${folder}: no file there ends in .yaml or .yml`);
  if (names.length > MAX_FILES)
    throw new Error(`${setting} ${folder}: at most ${MAX_FILES} files are read, not ${names.length}`);
  const problems: string[] = [];
  const images = names.flatMap((name) => {
    const file = path.join(folder, name);
    try {
      if (statSync(file).size > MAX_BYTES) throw new Error(`${file}: larger than 1 MB`);
      const read = readImageText(decodeText(readFileSync(file), file));
      if (read.ok) return read.image;
      problems.push(...read.problems.map((problem) => `${file}: ${problem}`));
    } catch (error) {
      problems.push(expectedMessage(error));
    }
    return [];
  });
  if (problems.length > 0) throw new Error(problems.join('\n'));
  return images;
}

function filesIn(folder: string, setting: string): readonly string[] {
  try {
    return readdirSync(folder)
      .filter((name) => /\.ya?ml$/.test(name))
      .sort();
  } catch (error) {
    throw new Error(`${setting} ${folder} cannot be read: ${error instanceof Error ? error.message : String(error)}`, {
      cause: error,
    });
  }
}
