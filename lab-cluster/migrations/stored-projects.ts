// Release 0.27.0 kept each project of the course in the extension's storage, which an uninstall deletes. This decides
// which folders there must move to the learner's projects folder. `extension/host/move-project.node.ts` copies and
// removes their files.

/**
 * Takes the names in the storage's course folder, and returns those that hold a project. Each is the key of its
 * project.
 */
export function storedProjectKeys(names: readonly string[]): readonly string[] {
  // A name with a dot is a marker, or an original that was set aside after its move.
  return names.filter((name) => !name.includes('.') && !names.includes(movedMarker(name)));
}

/** The file that marks an original which was moved, but could not be deleted. */
export function movedMarker(stored: string): string {
  return `${stored}.moved`;
}

/** Where an original waits between its move and its deletion. */
export function setAsidePath(stored: string, uniqueId: string): string {
  return `${stored}.${uniqueId}`;
}

/**
 * A second edition of VS Code has its own storage, so it may bring the same project again. No milestone uses that
 * second copy.
 */
export function keyAfterMove(key: string, { isInUse }: { readonly isInUse: boolean }): string {
  return isInUse ? 'unused' : key;
}

/** Tells the learner where the files are now. `folder` is the one that the milestones use. */
export function movedText(name: string, folder: string, movedTo: string): string {
  if (movedTo === folder)
    return `Your project ${name} has moved to ${folder}. That folder is yours, and stays if you uninstall Kubelab.`;
  return `Kubelab found a second copy of your project ${name}, and moved it to ${movedTo}. Your milestones still use ${folder}.`;
}
