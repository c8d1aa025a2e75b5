// Gives what earlier releases remembered about the window today's shape: the maximised editor group, and the selected
// component.

/** They saved no column, because they maximised only the first group. */
export function migrateMaximisedGrid<Grid extends { readonly column?: number }>(
  saved: Grid,
): Grid & { readonly column: number } {
  return { ...saved, column: saved.column ?? 1 };
}

/** Their Architecture picture had one part, `more`, for all controllers. */
export function migrateComponentName(saved: string): string {
  return saved === 'more' ? 'kube-controller-manager' : saved;
}
