// The user's own layout: what is saved of it before the tour or a lesson, and what comes back afterwards. Pure.
import type { Grid, GridPart } from './editor-groups.ts';
import type { Groups, WantedTab } from './plan.ts';

/** The workspace's state holds it, so its fields must keep their meaning. */
export interface UserLayout {
  readonly layout: Grid;
  /** In the order of their columns. */
  readonly groups: readonly UserGroup[];
  /** The URI of the sample, for as long as the tour has the window. */
  readonly tourSample?: string | undefined;
}

export interface UserGroup {
  /** Their URIs, in the order of their tabs. */
  readonly files: readonly string[];
  readonly hasClusterView: boolean;
  /** An extension can't move such tabs, so they stay in the first column. */
  readonly hasOtherTabs: boolean;
  /** Without it, the last file is in front. */
  readonly front?: WantedTab | undefined;
}

/** The earlier layout, unless the user has opened, closed or moved a file or the cluster view since then. */
export function earlierIfSameTabs(earlier: UserLayout | undefined, present: UserLayout): UserLayout {
  const tabsOf = ({ groups }: UserLayout): string =>
    JSON.stringify(
      groups.filter(hasMovableTabs).map(({ files, hasClusterView }) => [files.toSorted(), hasClusterView]),
    );
  return earlier !== undefined && tabsOf(earlier) === tabsOf(present) ? earlier : present;
}

/** A user who had no file open keeps the sample and its picture after the tour. */
export function beforeTour(present: UserLayout, sample: string): UserLayout {
  if (present.groups.some(({ files }) => files.length > 0)) return { ...present, tourSample: sample };
  const groups = [
    { files: [sample], hasClusterView: false, hasOtherTabs: false },
    { files: [], hasClusterView: true, hasOtherTabs: false },
  ];
  return { layout: { orientation: 0, groups: [{ size: 0.45 }, { size: 0.55 }] }, groups, tourSample: sample };
}

/**
 * Files that the user has closed meanwhile stay closed, and a group without tabs is left out. `recentFiles` begins with
 * the file in which the user has worked last.
 */
export function returningLayout(
  { layout, groups }: UserLayout,
  openFiles: ReadonlySet<string>,
  recentFiles: readonly string[] = [],
): { readonly grid: Grid; readonly groups: Groups<WantedTab> } {
  const open = groups
    .map((group) => ({ ...group, files: group.files.filter((uri) => openFiles.has(uri)) }))
    .map((group) => withRecentFront(group, recentFiles));
  const isKept = open.map((group, index) => hasMovableTabs(group) || (group.hasOtherTabs && index === 0));
  if (!isKept.includes(true)) return { grid: { orientation: 0, groups: [{ size: 1 }] }, groups: [[]] };
  return { grid: keptGrid(layout, isKept), groups: open.filter((_, index) => isKept[index]).map(wantedTabs) };
}

/** Home may have covered the files when the layout was saved, and the user may have turned to another one since. */
function withRecentFront(group: UserGroup, recentFiles: readonly string[]): UserGroup {
  const file = recentFiles.find((uri) => group.files.includes(uri));
  return file === undefined || group.front === 'cluster' ? group : { ...group, front: { file } };
}

function hasMovableTabs({ files, hasClusterView }: UserGroup): boolean {
  return files.length > 0 || hasClusterView;
}

function wantedTabs({ files, hasClusterView, front }: UserGroup): readonly WantedTab[] {
  const tabs: readonly WantedTab[] = [
    ...(hasClusterView ? ['cluster' as const] : []),
    ...files.map((file) => ({ file })),
  ];
  const inFront = tabs.find((tab) => JSON.stringify(tab) === JSON.stringify(front));
  return inFront === undefined || inFront === tabs.at(-1) ? tabs : [...tabs, inFront];
}

/** `isKept` has an entry for each editor group, in the order of their columns. */
function keptGrid({ orientation, groups }: Grid, isKept: readonly boolean[]): Grid {
  let column = 0;
  const keptOf = (parts: readonly GridPart[]): readonly GridPart[] => {
    // The column of the lesson page has taken its width from the next one.
    let freePx = 0;
    return parts.flatMap(({ size: ownPx, groups: inner }) => {
      const left = inner === undefined ? undefined : keptOf(inner);
      const isLeft = left === undefined ? isKept[column++] === true : left.length > 0;
      const size = ownPx + freePx;
      freePx = isLeft ? 0 : size;
      if (!isLeft) return [];
      return left === undefined || (left.length === 1 && left[0]?.groups === undefined)
        ? [{ size }]
        : [{ size, groups: left }];
    });
  };
  return { orientation, groups: keptOf(groups) };
}
