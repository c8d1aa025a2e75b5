// Reads who sent a file from the path that Moodle or Canvas gave it. Pure.

const MOODLE = /(?:^|\/)([^/]+?)_(\d+)_assignsubmission_/;
/** Only in the name of a file, because a dated folder looks alike. */
const CANVAS = /^(?:(?:LATE_)?(anon)_([a-zA-Z\d]{5})|([^_]+)_(?:LATE_)?(\d+))_\d+_/;

/** `id` tells namesakes apart. */
export function platformSender(file: string): { readonly name: string; readonly id: string } | undefined {
  const names = file.split('/');
  const ownArchive = names.filter((name) => /\.zip$/i.test(name))[1];
  // The learner chose the names inside their own archive.
  const found = MOODLE.exec(file) ?? CANVAS.exec(ownArchive ?? '') ?? CANVAS.exec(names.at(-1) ?? '');
  const [name, id] = found?.slice(1).filter(Boolean) ?? [];
  return name === undefined || id === undefined ? undefined : { name, id };
}
