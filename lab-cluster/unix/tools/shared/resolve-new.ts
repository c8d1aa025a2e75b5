// Finds the absolute path of a file that may not exist yet.
import type { Attempt, Files } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import { baseName, folderName, joinPath } from './paths.ts';

/** The absolute path without links. Only its last name may be missing. */
export function resolveNew(files: Files, path: Bytes): Attempt<Bytes> {
  const whole = files.resolve(path);
  if (whole.ok || whole.error !== 'ENOENT' || path === '') return whole;
  const link = files.readLink(path);
  if (link.ok)
    return resolveNew(files, link.value.startsWith('/') ? link.value : joinPath(folderName(path), link.value));
  const folder = files.resolve(folderName(path));
  return folder.ok ? { ok: true, value: joinPath(folder.value, baseName(path)) } : folder;
}
