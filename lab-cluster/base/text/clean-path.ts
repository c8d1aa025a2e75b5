// Resolves `.`, `..` and repeated slashes in a path.

/** Models path.Clean. */
export function cleanPath(path: string): string {
  const isRooted = path.startsWith('/');
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '..' && names.length > 0 && names.at(-1) !== '..') names.pop();
    else if (name !== '' && name !== '.' && (name !== '..' || !isRooted)) names.push(name);
  }
  return (isRooted ? '/' : '') + names.join('/') || '.';
}
