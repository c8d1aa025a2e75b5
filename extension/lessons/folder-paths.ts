// Says where the files of lessons are, and compares paths of this computer. Pure.
import * as path from 'node:path';

/** Has the learner's folder of each lesson. `storage`: the folder of the extension for all windows. */
export function lessonsFolder(storage: string): string {
  return path.join(storage, 'course');
}

export function isInside(folder: string, file: string): boolean {
  const relative = path.relative(folder, file);
  return relative !== '' && relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative);
}
