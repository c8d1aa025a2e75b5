// Names the file that says that a stored project has been moved, and that its folder holds only leftovers. Pure.

export function movedMarker(stored: string): string {
  return `${stored}.moved`;
}
