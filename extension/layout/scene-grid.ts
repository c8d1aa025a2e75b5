// Decides which editor groups a scene gets in a window of a given size, and how large they are. Pure.
import { standardPx } from './column-widths.ts';
import type { Grid, GridPart } from './editor-groups.ts';
import type { Groups, WantedTab } from './plan.ts';
import { type LayoutKind, terminalHeightPx } from './terminal-height.ts';

export interface Area {
  readonly widthPx: number;
  readonly heightPx: number;
}

/**
 * What a scene shows. An empty terminal is `low`, which gives its room to the picture. A milestone's is `folded` until
 * it's needed.
 */
export interface Contents {
  readonly kind: LayoutKind | 'tour' | 'exam';
  readonly file: string | undefined;
  readonly terminal: 'none' | TerminalSize;
  /** The sample of the tour shows a note after each line. */
  readonly isFileWide?: boolean;
}

export type TerminalSize = 'folded' | 'low' | 'full';

const TWO_COLUMNS_PX = standardPx.lesson + standardPx['cluster view'];
/** VS Code enlarges a group that is 220 pixels wide or 70 high to the whole window when it gets the focus. */
const MIN_GROUP_PX = { width: 230, height: 72 };
/** A file needs less than its standard width beside a lesson. */
const THREE_COLUMNS_PX = TWO_COLUMNS_PX + MIN_GROUP_PX.width;
/** With less room, the lines of a file would be cut off. */
const READABLE_COLUMNS_PX = TWO_COLUMNS_PX + 350;
/** The tables of kubectl need about 85 columns. */
const DRILL_COLUMNS_PX = standardPx.lesson + 688;
/** A folded terminal shows its tab and the prompt, and a low one also the greeting. */
const TERMINAL_PX = { folded: 74, low: 110 };
/** A whole row of CodeLenses fits into `wanted`. */
const SAMPLE_PX = { least: 340, wanted: 480 };
/** `file` has room for the longest note of the sample, and `picture` is the least that remains beside it. */
export const WIDE_FILE_PX = { file: 1100, picture: 420, guideHeight: 240 };
/** A milestone's editor fits 64 characters of VS Code's default font, and the picture gets what is left. */
const MILESTONE_PX = { editor: 630, picture: 300 };
/** The terminal of an exam gets about 110 columns before the page grows or a side bar stays. */
const EXAM_PX = { page: 420, widePage: 560, terminal: 900 };

/** The side bars close if the editor area is narrower than this. */
export function neededWidthPx({ kind, file }: Contents): number {
  if (kind === 'exam') return EXAM_PX.page + EXAM_PX.terminal;
  if (kind === 'tour') return TWO_COLUMNS_PX + SAMPLE_PX.wanted;
  if (kind === 'milestone') return TWO_COLUMNS_PX + MILESTONE_PX.editor;
  if (file !== undefined) return READABLE_COLUMNS_PX;
  return kind === 'drill' ? DRILL_COLUMNS_PX : TWO_COLUMNS_PX;
}

/** In a narrow window, a milestone's files and its picture are tabs of one column. */
export function sharesPictureColumn({ kind }: Contents, { widthPx }: Area): boolean {
  return kind === 'milestone' && widthPx < standardPx.lesson + MILESTONE_PX.editor + MILESTONE_PX.picture;
}

/**
 * The page is at the left, beside it the file and the cluster view, and the terminal below these two. An exam has no
 * file or view.
 */
export function sceneGroups(contents: Contents, area: Area): Groups<WantedTab> {
  const { kind, file, terminal } = contents;
  if (kind === 'exam') return [['page'], ['terminal']];
  const files = file === undefined ? [] : [{ file }];
  const below = terminal === 'none' ? [] : [['terminal'] as const];
  if (sharesPictureColumn(contents, area)) return [['page'], ['cluster', ...files], ...below];
  const leading: Groups<WantedTab> = hasFileColumn(contents, area) ? [['page'], files] : [[...files, 'page']];
  return [...leading, ['cluster'], ...below];
}

/** The sizes are in pixels, because VS Code does not always scale those of nested groups. */
export function sceneGrid(contents: Contents, area: Area, hasFile = hasFileColumn(contents, area)): Grid {
  const { kind } = contents;
  if (kind === 'exam') return { orientation: 0, groups: examColumns(area) };
  return {
    orientation: 0,
    groups: kind === 'tour' ? tourColumns(contents, area) : lessonColumns({ ...contents, kind }, area, hasFile),
  };
}

/**
 * The grid in which a lesson's terminal is small, or else has `fullPx` as far as the window allows. Undefined if the
 * terminal has such a height already, or if the user has rearranged the window.
 */
export function withTerminal(
  grid: Grid,
  terminal: TerminalSize,
  fullPx: (heightPx: number) => number,
): Grid | undefined {
  const stack = grid.groups.at(-1);
  const [above, below, other] = stack?.groups ?? [];
  if (
    grid.orientation !== 0 ||
    stack === undefined ||
    above === undefined ||
    below === undefined ||
    other !== undefined
  )
    return undefined;
  if ((terminal !== 'full') === below.size < 1.5 * TERMINAL_PX.low) return undefined;
  const heightPx = above.size + below.size;
  const size = terminal === 'full' ? Math.min(fullPx(heightPx), heightPx - MIN_GROUP_PX.width) : TERMINAL_PX[terminal];
  return {
    ...grid,
    groups: grid.groups.with(-1, { ...stack, groups: [{ ...above, size: heightPx - size }, { size }] }),
  };
}

/** A double click on a tab shrinks all other groups to their least size, and they stay so after the tab is closed. */
export function hasCollapsedGroup({ orientation, groups }: Grid): boolean {
  const leastPx = orientation === 0 ? MIN_GROUP_PX.width : MIN_GROUP_PX.height;
  return groups.some(
    ({ size, groups: inner = [] }) =>
      size < leastPx || hasCollapsedGroup({ orientation: orientation === 0 ? 1 : 0, groups: inner }),
  );
}

function hasFileColumn(contents: Contents, area: Area): boolean {
  if (contents.file === undefined || sharesPictureColumn(contents, area)) return false;
  return contents.kind === 'tour' || area.widthPx >= THREE_COLUMNS_PX;
}

function lessonColumns(
  contents: Contents & { readonly kind: LayoutKind },
  area: Area,
  hasFile: boolean,
): readonly GridPart[] {
  const { widthPx, heightPx } = area;
  const isMilestone = contents.kind === 'milestone';
  const withFilePx = isMilestone ? TWO_COLUMNS_PX + MILESTONE_PX.editor : READABLE_COLUMNS_PX;
  const sparePx = Math.max(0, widthPx - (hasFile ? withFilePx : TWO_COLUMNS_PX + 74));
  const page = { size: Math.round(standardPx.lesson + Math.min(sparePx / 3, 150)) };
  const restPx = widthPx - page.size;
  const mostPx = isMilestone
    ? Math.max(MILESTONE_PX.picture, restPx - MILESTONE_PX.editor)
    : restPx - MIN_GROUP_PX.width;
  const clusterPx = Math.min(Math.round(standardPx['cluster view'] + sparePx / 3), mostPx);
  const beside = hasFile ? { groups: [{ size: restPx - clusterPx }, { size: clusterPx }] } : {};
  if (contents.terminal === 'none') return [page, ...(beside.groups ?? [{ size: restPx }])];
  const terminalPx =
    contents.terminal === 'full' ? terminalHeightPx(heightPx, contents.kind) : TERMINAL_PX[contents.terminal];
  return [page, { size: restPx, groups: [{ size: heightPx - terminalPx, ...beside }, { size: terminalPx }] }];
}

export function wideFileColumns(widthPx: number): readonly [file: GridPart, picture: GridPart] {
  const picturePx = Math.round(Math.max(WIDE_FILE_PX.picture, widthPx - WIDE_FILE_PX.file));
  return [{ size: Math.max(SAMPLE_PX.least, widthPx - picturePx) }, { size: picturePx }];
}

/** In a narrow window, and for a wide file, the guide stands above the file. */
function tourColumns({ isFileWide }: Contents, { widthPx, heightPx }: Area): readonly GridPart[] {
  if (isFileWide === true) {
    const [file, picture] = wideFileColumns(widthPx);
    const guidePx = Math.round(Math.min(WIDE_FILE_PX.guideHeight, heightPx / 2));
    const stack = [{ size: guidePx }, { size: heightPx - guidePx }];
    return [{ ...file, groups: stack }, picture];
  }
  if (widthPx < TWO_COLUMNS_PX + SAMPLE_PX.least)
    return [{ size: 0.45, groups: [{ size: 0.5 }, { size: 0.5 }] }, { size: 0.55 }];
  const filePx = Math.min(SAMPLE_PX.wanted, widthPx - TWO_COLUMNS_PX);
  return [standardPx.lesson, filePx, widthPx - standardPx.lesson - filePx].map((size) => ({ size }));
}

function examColumns({ widthPx }: Area): readonly GridPart[] {
  const pagePx = Math.round(
    Math.min(Math.max(EXAM_PX.page, (widthPx - EXAM_PX.terminal) / 2), EXAM_PX.widePage, widthPx * 0.42),
  );
  return [{ size: pagePx }, { size: widthPx - pagePx }];
}
