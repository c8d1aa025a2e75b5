// Finds the files of a hand-in that a learner may have forgotten. Pure.

/** A file is also hidden if one of its folders is, as with `.kube/config`. */
export function hiddenFiles(paths: readonly string[]): readonly string[] {
  return paths.filter((path) => path.split('/').some((name) => name.startsWith('.')));
}
