// Computes the widths of the editor columns after the extension has added one.

export type ColumnContent = 'lesson' | 'files' | 'cluster view';

export interface Column {
  readonly content: ColumnContent;
  readonly widthPx: number;
}

/** In a narrower cluster view, the architecture diagram scrolls sideways. */
export const standardPx: Readonly<Record<ColumnContent, number>> = { lesson: 308, files: 300, 'cluster view': 504 };

/** The columns that shrink for a new one, in this order, with the least width of each. */
const shrinkOrder: readonly (readonly [content: ColumnContent, minPx: number])[] = [
  ['files', standardPx.files],
  ['lesson', standardPx.lesson],
  ['cluster view', standardPx['cluster view']],
  // Needed on a screen of 1366 px with an open side bar.
  ['files', 250],
];

/**
 * The new column takes its space from columns that are wider than they need to be. All others keep the width that the
 * user chose. Without enough space the result is wider than the editor area, and VS Code shrinks all columns in
 * proportion.
 */
export function widthsWithNewColumn(before: readonly Column[], added: ColumnContent, index: number): readonly number[] {
  const lessonPx = before.find(({ content }) => content === 'lesson')?.widthPx ?? 0;
  // Files can use any width, so they also get what the lesson page does not need.
  const addedPx = added === 'files' ? Math.max(standardPx.files, lessonPx - standardPx.lesson) : standardPx[added];
  const contents = before.map(({ content }) => content).toSpliced(index, 0, added);
  const widths = before.map(({ widthPx }) => widthPx).toSpliced(index, 0, addedPx);
  let missingPx = addedPx;
  for (const [shrinking, minPx] of shrinkOrder) {
    if (shrinking === added && minPx === standardPx[added]) continue;
    for (const [at, widthPx] of widths.entries()) {
      if (contents[at] !== shrinking) continue;
      const takenPx = Math.min(missingPx, Math.max(0, widthPx - minPx));
      widths[at] = widthPx - takenPx;
      missingPx -= takenPx;
    }
  }
  return widths;
}

/** The lines of an object from the cluster are longer than those of a lesson's files. */
const objectPx = { least: 400, most: 640 };

/** The width that `widthsBesideStack` needs to give each column enough room. */
export const minBesideStackPx = standardPx.lesson + objectPx.least + standardPx['cluster view'];

/** The widths of the lesson page, a new column for files, and the cluster view with the terminal below it. */
export function widthsBesideStack(totalPx: number): readonly number[] {
  const scale = Math.min(1, totalPx / minBesideStackPx);
  const lessonPx = Math.round(standardPx.lesson * scale);
  const filesPx = Math.round(Math.min(objectPx.most, objectPx.least * scale + Math.max(0, totalPx - minBesideStackPx)));
  return [lessonPx, filesPx, totalPx - lessonPx - filesPx];
}
