// Keeps the menus of the cluster view and of the web app short.

const MAX_ENTRIES = 10;

/** The entry from `more` opens the rare items, or the end of a long menu. */
export function shortMenu<Item extends { readonly label: string; readonly isRare?: boolean }>(
  items: readonly Item[],
  more: (label: string, rest: readonly Item[]) => Item,
): readonly Item[] {
  const rare = items.filter(({ isRare }) => isRare);
  if (rare.length > 0 && rare.length < items.length)
    return [...items.filter(({ isRare }) => !isRare), more('More…', rare)];
  return items.length <= MAX_ENTRIES
    ? items
    : [...items.slice(0, MAX_ENTRIES - 1), more('More…', items.slice(MAX_ENTRIES - 1))];
}
