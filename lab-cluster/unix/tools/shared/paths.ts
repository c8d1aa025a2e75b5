// Parts of paths, as the tools print them.
import type { Bytes } from '../../program.ts';

/** `a/b/` and `c` give `a/b/c`. */
export function joinPath(folder: Bytes, name: Bytes): Bytes {
  return folder.endsWith('/') ? folder + name : `${folder}/${name}`;
}

/** The last name of a path, without slashes at its end. `/` for the root. */
export function baseName(path: Bytes): Bytes {
  const whole = withoutSlashes(path);
  return whole === '/' ? whole : whole.slice(whole.lastIndexOf('/') + 1);
}

export function folderName(path: Bytes): Bytes {
  const whole = withoutSlashes(path);
  const end = whole.lastIndexOf('/');
  if (end < 0) return '.';
  return end === 0 ? '/' : withoutSlashes(whole.slice(0, end));
}

function withoutSlashes(path: Bytes): Bytes {
  return path.replace(/(?<=.)(?<!.\/)\/+$/, '');
}
