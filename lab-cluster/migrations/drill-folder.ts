// Earlier releases named the folder of a drill after the drill. Such a folder keeps its name, because open tabs and
// terminals refer to it.

/** `present` has the names in the drill's parent folder. Undefined unless an earlier release has made the folder. */
export function earlierDrillFolder(drillName: string, present: readonly string[]): string | undefined {
  return present.includes(drillName) ? drillName : undefined;
}
