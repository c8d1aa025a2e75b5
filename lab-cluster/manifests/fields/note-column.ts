// Lines up the notes of a file, in the same way for the editor and for `kubelab explain`.

/** A longer line than this doesn't move the other notes. */
const MAX_ALIGNED_LENGTH = 44;
const GAP = 2;

/** Takes the lengths of the lines that have notes. The result gives the number of spaces after such a line. */
export function createNoteGap(lineLengths: readonly number[]): (lineLength: number) => number {
  const longest = lineLengths.reduce(
    (most, length) => (length <= MAX_ALIGNED_LENGTH ? Math.max(most, length) : most),
    0,
  );
  return (lineLength) => GAP + Math.max(0, longest - lineLength);
}
