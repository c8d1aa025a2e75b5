// Compares two absolute paths that have `/` between their folders.

/** Also true for the folder itself. */
export function isBelow(path: string, folder: string): boolean {
  return `${path}/`.startsWith(folder.endsWith('/') ? folder : `${folder}/`);
}
