// The stack of levels that the user has opened above the two tabs, and the one rule for opening another.
import type { RunComparison } from '../../lab-cluster/pictures/inside/what-if/what-if-types.ts';
import type { ShownFilm } from '../protocol.ts';
import type { OpenedBox, OpenWhatIf, Trial } from './opened-box.ts';

export type Level =
  /** The result of the newest Apply Folder. */
  | { readonly kind: 'result' }
  /** What Open shows in place of a page that the simulation could only make up. */
  | { readonly kind: 'known' }
  /** Without `traffic`, it's the film of a check, which the extension owns. */
  | { readonly kind: 'film'; readonly traffic?: ShownFilm | undefined }
  /** The user has followed one of a film's requests. Back leads to that film. */
  | { readonly kind: 'fromFilm'; readonly traffic?: ShownFilm | undefined }
  | ({ readonly kind: 'box' } & OpenedBox)
  /** The What if that runs the past of the open box again, with one field changed. */
  | ({ readonly kind: 'whatIf' } & OpenWhatIf)
  /** The What if that tries an edit or a repair on a copy of the present. */
  | ({ readonly kind: 'trial' } & Trial)
  /** The list of past requests. */
  | { readonly kind: 'requests' }
  | { readonly kind: 'legend' };

export type LevelKind = Level['kind'];
export type LevelOf<Kind extends LevelKind> = Extract<Level, { readonly kind: Kind }>;

export interface HasLevels {
  /** The outermost one comes first. The stack has at most one level of each kind. */
  readonly levels: readonly Level[];
}

const belowBox = ['result', 'known', 'fromFilm'] as const;

/** The levels that stay open below a new one. It closes all others. */
const staysBelow: Readonly<Record<LevelKind, readonly LevelKind[]>> = {
  result: [],
  known: ['result'],
  film: [],
  fromFilm: [],
  box: belowBox,
  whatIf: [...belowBox, 'box'],
  trial: [...belowBox, 'box', 'whatIf'],
  requests: [...belowBox, 'box', 'whatIf', 'trial'],
  legend: [...belowBox, 'box', 'whatIf', 'trial', 'film'],
};

/** What closes levels, apart from Back and another level. */
export type Occasion =
  /** The user selects something in the picture, or changes how it's drawn. */
  | 'selection'
  /** The user moves along the timeline, or through a replay. */
  | 'otherMoment'
  /** The user has picked an object in the tree, or a moment from a list. A copy of the cluster can't show it. */
  | 'pickedOutside'
  /** A replay, the path of a request or an explanation needs the picture of a tab. */
  | 'otherSubject'
  /** The user has applied or broken something, and wants to see what happens. */
  | 'newerAction'
  | 'tab';

/** The levels that stay open on each occasion. */
const survives: Readonly<Record<Occasion, readonly LevelKind[]>> = {
  selection: [...belowBox, 'box', 'whatIf', 'trial', 'film'],
  otherMoment: [...belowBox, 'box', 'whatIf', 'trial'],
  pickedOutside: [...belowBox, 'box', 'film', 'requests'],
  otherSubject: belowBox,
  newerAction: ['box'],
  tab: [],
};

export function open(levels: readonly Level[], level: Level): readonly Level[] {
  return [...keepOnly(levels, staysBelow[level.kind]), level];
}

/** Puts levels back into the stack that they were in. The more kinds may stay below a level, the higher it stands. */
export function withReopened(levels: readonly Level[], reopened: readonly Level[]): readonly Level[] {
  const depthOf = ({ kind }: Level): number => staysBelow[kind].length;
  return [...levels, ...reopened].sort((a, b) => depthOf(a) - depthOf(b)).reduce(open, []);
}

/** Closes a level, and all that the user has opened from there. */
export function leave(levels: readonly Level[], kind: LevelKind): readonly Level[] {
  const depth = levels.findIndex((level) => level.kind === kind);
  return depth < 0 ? levels : levels.slice(0, depth);
}

export function after(levels: readonly Level[], occasion: Occasion): readonly Level[] {
  return keepOnly(levels, survives[occasion]);
}

/** Takes levels out of the stack, and leaves those above them open. */
export function without(levels: readonly Level[], ...kinds: readonly LevelKind[]): readonly Level[] {
  return filtered(levels, ({ kind }) => !kinds.includes(kind));
}

/** Changes a level if it's open. */
export function change<Kind extends LevelKind>(
  levels: readonly Level[],
  kind: Kind,
  part: Partial<LevelOf<Kind>>,
): readonly Level[] {
  if (!isOpen({ levels }, kind)) return levels;
  return levels.map((level) => (level.kind === kind ? { ...level, ...part } : level));
}

export function levelOf<Kind extends LevelKind>({ levels }: HasLevels, kind: Kind): LevelOf<Kind> | undefined {
  return levels.find((level): level is LevelOf<Kind> => level.kind === kind);
}

/** Whether any of these levels is open. */
export function isOpen({ levels }: HasLevels, ...kinds: readonly LevelKind[]): boolean {
  return levels.some(({ kind }) => kinds.includes(kind));
}

/** The What if on screen, of either kind. */
export function shownWhatIf(view: HasLevels): LevelOf<'trial' | 'whatIf'> | undefined {
  return levelOf(view, 'trial') ?? levelOf(view, 'whatIf');
}

export function shownComparison(view: HasLevels): RunComparison | undefined {
  const state = shownWhatIf(view)?.state;
  return state !== undefined && 'comparison' in state ? state.comparison : undefined;
}

function keepOnly(levels: readonly Level[], kinds: readonly LevelKind[]): readonly Level[] {
  return filtered(levels, ({ kind }) => kinds.includes(kind));
}

/** An unchanged stack keeps its identity. */
function filtered(levels: readonly Level[], isKept: (level: Level) => boolean): readonly Level[] {
  return levels.every(isKept) ? levels : levels.filter(isKept);
}
