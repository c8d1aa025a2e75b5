// Keeps a write inside its folder.
import { lstatSync } from 'node:fs';
import path from 'node:path';

/** Throws an error if `file` is in `folder`, and a link there would lead a write to another place. */
export function refuseLinks(folder: string, file: string): void {
  const names = path.relative(folder, file).split(path.sep);
  if (names[0] === '..' || path.isAbsolute(names.join(path.sep))) return;
  const places = names.filter((name) => name !== '').map((_, index) => path.join(folder, ...names.slice(0, index + 1)));
  const link = places.find((place) => lstatSync(place, { throwIfNoEntry: false })?.isSymbolicLink());
  if (link !== undefined) throw new Error(`"${link}" is a link, so "${file}" is not written`);
}
