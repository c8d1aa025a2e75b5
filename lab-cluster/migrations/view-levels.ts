// Up to 0.40, the cluster view saved a flag or a field for each thing that was open. Now it saves a stack of levels.

interface ViewWithFlags {
  readonly levels?: unknown;
  readonly showsResult?: unknown;
  readonly showsKnown?: unknown;
  readonly box?: unknown;
}

/** The view checks each level, so a value of a wrong type can pass here. */
export function migrateViewLevels(saved: object): object {
  const { showsResult, showsKnown, box, ...rest } = saved as ViewWithFlags;
  if (rest.levels !== undefined) return saved;
  const levels = [
    ...(showsResult === true ? [{ kind: 'result' }] : []),
    ...(showsKnown === true ? [{ kind: 'known' }] : []),
    ...(box === undefined ? [] : [{ kind: 'box', address: box }]),
  ];
  return { ...rest, levels };
}
