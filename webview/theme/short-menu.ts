// Keeps the menus of the cluster view and of the web app short.

const MAX_ENTRIES = 10;

/** A longer menu ends with the entry from `more`, which opens the rest. */
export function shortMenu<Item>(items: readonly Item[], more: (label: string, rest: readonly Item[]) => Item): readonly Item[] {
  return items.length <= MAX_ENTRIES ? items : [...items.slice(0, MAX_ENTRIES - 1), more('More…', items.slice(MAX_ENTRIES - 1))];
}
