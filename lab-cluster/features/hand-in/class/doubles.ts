// Finds the hand-ins that share an attempt or a name. A file displaces another only if the same learner sent both.
// Pure.
import type { ClassRow } from './class-types.ts';
import { platformSender } from './sender.ts';

export interface Identity {
  /** Equal for hand-ins that began with the same cluster. */
  readonly attempt: string;
  /** Equal for those with the same work. */
  readonly content: string;
  readonly savedMs: number;
}

interface Known {
  readonly row: ClassRow;
  readonly identity?: Identity;
}

/** What browsers and file managers add to the name of a second copy. */
const COPY_SUFFIX = /(?: ?\(\d+\)|(?: -)? copy)+(?=(?:\.[\w-]+)?$)/i;

/** Only graded files count, so that a damaged one displaces no other. */
export function withDoubles({ row, identity }: Known, graded: readonly Known[]): ClassRow {
  if (row.grade === undefined || identity === undefined) return row;
  const notes: string[] = [];
  for (const { row: other, identity: its } of graded) {
    if (other === row || other.step !== row.step || its === undefined) continue;
    const isSameAttempt = its.attempt === identity.attempt;
    const isLater = its.savedMs > identity.savedMs || (its.savedMs === identity.savedMs && other.id < row.id);
    if (other.name !== row.name) {
      if (isSameAttempt) notes[0] = `${other.name} handed in the same attempt.`;
    } else if (!isSameAttempt)
      notes[1] = `${other.file} has ${isLater ? 'a later' : 'an earlier'} attempt under the same name.`;
    else {
      const isCopy = its.content === identity.content && its.savedMs === identity.savedMs;
      const [own, theirs] = [senderOf(row.file, { isCopy }), senderOf(other.file, { isCopy })];
      const shown = own.label === theirs.label ? 'key' : 'label';
      const double = isCopy ? 'This is a copy of' : 'The learner handed this attempt in again, as';
      if (own.key !== theirs.key)
        notes[2] = `From ${own[shown]}. ${isCopy ? 'An identical file' : 'The same attempt'} came from ${theirs[shown]}.`;
      else if (isLater) return { ...row, grade: undefined, problem: `${double} ${other.file}.` };
    }
  }
  const isShared = (notes[0] ?? notes[2]) !== undefined;
  // These notes come first, because the row's warning sign is about them.
  return {
    ...row,
    ...(isShared && { isShared }),
    grade: { ...row.grade, notes: [...notes.filter(Boolean), ...row.grade.notes] },
  };
}

/**
 * Without a platform, a folder stands for a learner. Anyone can rename a copy, but only its author can save an attempt
 * again.
 */
function senderOf(
  file: string,
  { isCopy }: { readonly isCopy: boolean },
): { readonly key: string; readonly label: string } {
  const sender = platformSender(file);
  if (sender !== undefined) return { key: `${sender.name} (${sender.id})`, label: sender.name };
  return { key: file.replace(isCopy ? COPY_SUFFIX : /[^/]*$/, ''), label: file };
}
