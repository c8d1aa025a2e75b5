// The file in which a simulated database keeps its data. A write that finds no space fails, and leaves the earlier
// content.
import { errorText, isDiskFull } from '../files/error-text.ts';
import type { Bytes, Process } from '../program.ts';

/**
 * Returns the system's message if the disk or the file is full.
 * Simplified: other errors are ignored, so without its folder, a database keeps its data only as long as it runs.
 */
export function writeDataFile({ files }: Process, path: Bytes, content: Bytes): Bytes | undefined {
  const isNew = !files.facts(path).ok;
  const written = files.writeFile(path, content);
  if (written.ok || !isDiskFull(written.error)) return undefined;
  // The next start could not read an empty file.
  if (isNew) files.remove(path);
  return errorText(written.error);
}
