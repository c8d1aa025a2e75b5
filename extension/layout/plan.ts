// Plans the way from the tabs that are open now to a wanted layout. Pure.
// A new cluster view takes long to load, and a terminal has its output, so both stay where they are if they can.

/**
 * `page` is the guide, a lesson or an exam. A `leftover` is a tab of an earlier scene, which closes. `other` tabs can't
 * be moved.
 */
export type OpenTab = WantedTab | 'leftover' | 'other';
export type WantedTab = 'page' | 'cluster' | 'terminal' | { readonly file: string };

/** The editor groups in the order of their columns. In a wanted group, the last tab is in front. */
export type Groups<Tab> = readonly (readonly Tab[])[];

export type Step =
  | { readonly do: 'closeTerminal' }
  /** Closes the cluster view, and moves all other tabs to one group. */
  | { readonly do: 'join' }
  /** Its `files` move to the first group. */
  | { readonly do: 'removeGroup'; readonly column: number; readonly files: readonly string[] }
  | { readonly do: 'addGroup'; readonly column: number; readonly side: 'Left' | 'Right' }
  /** Sets the places and sizes of all groups, and creates those that are missing at the end. */
  | { readonly do: 'setGrid' }
  | { readonly do: 'show'; readonly tab: WantedTab; readonly column: number };

/** The steps that give the window the wanted groups, and what the first of those groups hold afterwards. */
interface Reshaping {
  readonly steps: readonly Step[];
  readonly groups: Groups<OpenTab>;
}

/** Without `resizes`, a window that already has the wanted groups keeps the sizes that the user has chosen. */
export function plan(
  open: Groups<OpenTab>,
  wanted: Groups<WantedTab>,
  { resizes }: { readonly resizes: boolean },
): readonly Step[] {
  const { steps, groups } = withoutJoining(open, wanted) ?? joined(open);
  const shows = wanted.flatMap((tabs, index) =>
    tabs
      .filter((tab, at) => at === tabs.length - 1 || !has(groups[index], tab))
      .map((tab) => ({ do: 'show', tab, column: index + 1 }) as const),
  );
  // Files and the terminal may have to wait for the cluster, so a view with a group of its own opens before them.
  const isEarly = ({ tab, column }: (typeof shows)[number]): boolean =>
    tab === 'cluster' && isOnly(wanted[column - 1], 'cluster');
  const isSame = !resizes && open.length === wanted.length && steps.every((step) => step.do === 'closeTerminal');
  return [
    ...steps,
    // VS Code removes a group when its last tab closes. The page keeps the first one alive.
    ...(has(wanted[0], 'page') ? [{ do: 'show', tab: 'page', column: 1 } as const] : []),
    ...(isSame ? [] : [{ do: 'setGrid' } as const]),
    ...shows.filter(isEarly),
    ...shows.filter((step) => !isEarly(step) && !(step.tab === 'page' && isOnly(wanted[0], 'page'))),
  ];
}

/**
 * The first file and the first terminal of a window each take long to open, so both begin together after the `early`
 * steps.
 */
export function stagesOf(steps: readonly Step[]): Readonly<Record<'early' | 'files' | 'terminal', readonly Step[]>> {
  const isTerminal = (step: Step): boolean => step.do === 'show' && step.tab === 'terminal';
  const others = steps.filter((step) => !isTerminal(step));
  const firstFile = others.findIndex((step) => step.do === 'show' && typeof step.tab === 'object');
  const end = firstFile < 0 ? others.length : firstFile;
  return { early: others.slice(0, end), files: others.slice(end), terminal: steps.filter(isTerminal) };
}

/**
 * Whether the tab closes after the steps: a leftover, or a second tab of a wanted file. A file that hasn't reached its
 * own group keeps its old tab, so unsaved changes always stay open.
 */
export function isSurplus(tab: OpenTab, column: number, open: Groups<OpenTab>, wanted: Groups<WantedTab>): boolean {
  if (typeof tab === 'string') return tab === 'leftover';
  return !has(wanted[column - 1], tab) && wanted.some((tabs, index) => has(tabs, tab) && has(open[index], tab));
}

/** Whether the window ends with the groups of a lesson: the cluster view, and the terminal or its empty group. */
export function endsWithTerminal(open: Groups<OpenTab>): boolean {
  const last = open.at(-1);
  // A reload ends the terminal, and leaves its group empty.
  return isOnly(last, 'terminal') || (last?.length === 0 && isOnly(open.at(-2), 'cluster'));
}

function joined(open: Groups<OpenTab>): Reshaping {
  const staying = open.flat().filter((tab) => tab !== 'cluster' && tab !== 'terminal');
  return { steps: [{ do: 'closeTerminal' }, { do: 'join' }], groups: [staying] };
}

/**
 * Undefined unless the last groups already hold the cluster view or the terminal, and the groups before them can be
 * adjusted.
 */
function withoutJoining(open: Groups<OpenTab>, wanted: Groups<WantedTab>): Reshaping | undefined {
  if (hasSameFrame(open, wanted)) return { steps: [], groups: open };
  const [now, then] = [partsOf(open), partsOf(wanted)];
  const keepsTerminal = now.hasTerminal && then.hasTerminal;
  if (now.hasView !== then.hasView || !(now.hasView || keepsTerminal)) return undefined;
  const isMisplaced = (tab: OpenTab, index: number): boolean =>
    tab === 'cluster' || tab === 'terminal' || (tab === 'page' && index > 0);
  if (now.leading.some((tabs, index) => tabs.some((tab) => isMisplaced(tab, index)))) return undefined;
  const leading = withGroupCount(now.leading, then.leading);
  if (leading === undefined) return undefined;
  const closing: Step[] = keepsTerminal ? [] : [{ do: 'closeTerminal' }];
  if (now.hasTerminal && !keepsTerminal) closing.push({ do: 'removeGroup', column: open.length, files: [] });
  return { steps: [...closing, ...leading.steps], groups: leading.groups };
}

/**
 * The page, the cluster view and the terminal have their groups already, even if the view shares its group with files.
 */
function hasSameFrame(open: Groups<OpenTab>, wanted: Groups<WantedTab>): boolean {
  if (open.length !== wanted.length || !endsWithTerminal(wanted) || !isOnly(open.at(-1), 'terminal')) return false;
  const kinds = ['page', 'cluster', 'terminal'] as const;
  return kinds.every((kind) => open.every((tabs, index) => has(tabs, kind) === has(wanted[index], kind)));
}

/** Splits a layout into the groups for the page and files, the view's own group, and the terminal's. */
function partsOf(groups: Groups<OpenTab>): {
  readonly leading: Groups<OpenTab>;
  readonly hasView: boolean;
  readonly hasTerminal: boolean;
} {
  const hasTerminal = endsWithTerminal(groups);
  const others = hasTerminal ? groups.slice(0, -1) : groups;
  const hasView = isOnly(others.at(-1), 'cluster');
  return { leading: hasView ? others.slice(0, -1) : others, hasView, hasTerminal };
}

/** Undefined if a group would have to go that has tabs of the user. */
function withGroupCount(open: Groups<OpenTab>, wanted: Groups<OpenTab>): Reshaping | undefined {
  const [steps, groups] = [[] as Step[], [...open]];
  const isOurs = (tab: OpenTab): boolean => tab === 'leftover' || (typeof tab === 'object' && has(wanted.flat(), tab));
  while (groups.length < wanted.length) {
    steps.push({ do: 'addGroup', column: Math.max(1, groups.length), side: groups.length === 0 ? 'Left' : 'Right' });
    groups.push([]);
  }
  while (groups.length > wanted.length) {
    const index = groups.findLastIndex((tabs) => tabs.every(isOurs));
    if (index < 0 || (index === 0 && wanted.length > 0)) return undefined;
    const moving = (groups.splice(index, 1)[0] ?? []).filter((tab) => typeof tab === 'object');
    steps.push({ do: 'removeGroup', column: index + 1, files: moving.map(({ file }) => file) });
    if (groups[0] !== undefined) groups[0] = [...groups[0], ...moving];
  }
  return { steps, groups };
}

/** Whether the group has tabs, and all of them are of this kind. */
export function isOnly(tabs: readonly OpenTab[] | undefined, kind: OpenTab): boolean {
  return tabs !== undefined && tabs.length > 0 && tabs.every((tab) => tab === kind);
}

function has(tabs: readonly OpenTab[] | undefined, tab: OpenTab): boolean {
  return (
    tabs?.some((each) =>
      typeof each === 'object' && typeof tab === 'object' ? each.file === tab.file : each === tab,
    ) === true
  );
}
