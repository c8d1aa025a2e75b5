// Chooses the problems that the tree, the Problems view, the pictures and `kubelab why` count and list, so that their numbers agree.

interface Row {
  readonly isNew: boolean;
  readonly follows?: string | undefined;
}

/** Returns one row for each root cause. A problem counts once it has lasted, because the next object of a file may still repair it. */
export function countedProblems<T extends Row>(rows: readonly T[]): readonly T[] {
  return rows.filter(({ isNew, follows }) => !isNew && follows === undefined);
}
