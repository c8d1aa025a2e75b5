// Reads the descriptions of the user's own container images from a folder of YAML files. All errors are thrown as one.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { decodeText } from '../base/text/file-text.ts';
import { expectedMessage } from '../base/text/internal-error.ts';
import { type ImageDefinition, readImageText } from '../index.ts';

const MAX_FILES = 1_000;
const MAX_BYTES = 1_000_000;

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
