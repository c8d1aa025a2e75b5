// Chooses the problems that the tree, the Problems view, the pictures and `kubelab why` count and list, and the field
// that each one blames.

interface Field {
  /** `plural/namespace/name` or `plural/name`. */
  readonly object: string;
  readonly path: readonly (string | number)[];
}

interface Row extends Field {
  readonly elsewhere?: Field;
  readonly since?: {
    readonly object: string;
    readonly fields: readonly Field['path'][];
    readonly isOtherSide: boolean;
  };
  readonly isNew: boolean;
  readonly follows?: string | undefined;
}

/**
 * Returns one row for each root cause. A problem counts once it has lasted, because the next object of a file may still
 * repair it.
 */
export function countedProblems<T extends Row>(rows: readonly T[]): readonly T[] {
  return rows.filter(({ isNew, follows }) => !isNew && follows === undefined);
}

/** If two fields disagree, it is the one that the user has changed. */
export function blamedField(row: Row): Field {
  const { since, elsewhere } = row;
  return since?.isOtherSide ? { object: since.object, path: since.fields[0] ?? [] } : (elsewhere ?? row);
}
