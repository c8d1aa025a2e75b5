// What did not open with a stored state, besides its history, and the sentences that tell the user. Pure.
import { listed } from '../../../base/text/phrases.ts';
import type { LostFiles } from '../../../unix/files/saved-entries.ts';

export type Missing =
  /** `files`: those of a volume or node. `room`: a bookmark has opened, but is only in memory. `pull` names a pod. */
  | { readonly type: 'fault' | 'bookmark' | 'files' | 'room' | 'pull'; readonly name: string }
  | { readonly type: 'unknownFaults' | 'unknownFiles' | 'earlierFiles' };

const MAX_NAMES = 8;

/** For a cluster that has started from a stored state. */
export function missingText(missing: readonly Missing[]): string {
  const restarted = 'Containers have restarted, so they have lost their memory and their files outside volumes.';
  return missing.length === 0 ? restarted : `${restarted} Also missing: ${missingList(missing)}.`;
}

export function missingList(missing: readonly Missing[]): string {
  const has = (type: Missing['type']): boolean => missing.some((each) => each.type === type);
  const named = (type: Missing['type'], one: string, many: string): string | false => {
    const names = missing.flatMap((each) => (each.type === type && 'name' in each ? [`“${each.name}”`] : []));
    return names.length > 0 && `${names.length === 1 ? one : many} ${listed(names, MAX_NAMES)}`;
  };
  const parts = [
    named('fault', 'the fault', 'the faults'),
    named(
      'pull',
      'the earlier result of the image pull of the pod',
      'the earlier results of the image pulls of the pods',
    ),
    has('unknownFaults') && 'any faults that were active',
    named('bookmark', 'the bookmark', 'the bookmarks'),
    named(
      'room',
      'the space to keep this bookmark after a reload:',
      'the space to keep these bookmarks after a reload:',
    ),
    has('earlierFiles') && 'the files of that instant (volumes and nodes have later ones)',
    named(
      'files',
      'the files that an earlier release did not save on',
      'the files that an earlier release did not save on',
    ),
    has('unknownFiles') &&
      'any files in emptyDir volumes or on disks over 8 MiB, which an earlier release did not save',
  ].filter((part) => part !== false);
  return parts.join('; ');
}

/** Only the states of earlier releases lack files. */
export function missingFiles({ lostFiles = [] }: { readonly lostFiles?: LostFiles }): readonly Missing[] {
  return lostFiles === 'unknown' ? [{ type: 'unknownFiles' }] : lostFiles.map((name) => ({ type: 'files', name }));
}

/** A bookmark that was set in the past can have the disks and the clock of the moment at which it was set. */
export function missingAt(
  bookmark: { readonly timeUs: number },
  state: { readonly timeUs: number },
): readonly Missing[] {
  return state.timeUs > bookmark.timeUs ? [{ type: 'earlierFiles' }] : [];
}
