// Finds the files that come with the command, such as the course and the manual.
import { realpathSync } from 'node:fs';
import path from 'node:path';

/** The root of the installed package, or of the checkout. */
export function packageFolder(): string {
  return path.join(path.dirname(realpathSync(process.argv[1] ?? '.')), '../..');
}
