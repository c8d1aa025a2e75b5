// Releases before 0.10 saved no faults. This takes them from a repetition of the history, because the inputs alone
// don't tell which ones were still active: a fault can also end by itself or by a command.

/** Whether the snapshot needs a repetition to be complete. */
export function lacksFaults({ faults }: { readonly faults?: unknown }): boolean {
  return faults === undefined;
}

/**
 * `repetition` ends where the snapshot was taken. It is undefined if the inputs are missing or don't run, and the
 * faults then stay unknown.
 */
export function withRepeatedFaults<Snapshot extends { readonly faults?: unknown }>(
  snapshot: Snapshot,
  repetition: Pick<Snapshot, 'faults'> | undefined,
): Snapshot {
  return lacksFaults(snapshot) ? { ...snapshot, faults: repetition?.faults } : snapshot;
}
