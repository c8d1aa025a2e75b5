// Tells open files with the same name apart. Pure.

interface NamedFile {
  readonly label: string;
  readonly path: string;
}

/** Puts as few folders before the label as distinguish it from those of the other open files. */
export function distinctLabel(file: NamedFile, open: readonly NamedFile[]): string {
  const twins = open.filter(({ label, path }) => label === file.label && path !== file.path);
  const ending = ({ label, path }: NamedFile, folders: number): string =>
    [...path.split('/').slice(-1 - folders, -1), label].join('/');
  const depths = [...file.path.split('/').keys()];
  return ending(file, depths.find((depth) => twins.every((twin) => ending(twin, depth) !== ending(file, depth))) ?? 0);
}
