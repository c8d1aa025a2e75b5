// Lays out one row of CodeLenses: Apply, the state, the action that fits it best, and a menu with all actions. Pure.
import { MORE_ACTIONS, ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { problemLines } from '../../kube/verdict-texts.ts';
import type * as vscode from 'vscode';
import type { ProblemRow } from '../../../lab-cluster/index.ts';
import { rollbackGoal } from '../../../lab-cluster/base/text/remedy.ts';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';

/** A longer row leaves out details. */
const ROOM_CHARACTERS = 68;
/** What fits between the side bar and the cluster view on a screen of 1366 px. VS Code cuts off the rest of a row. */
const VISIBLE_CHARACTERS = 53;

/** The row of an edit is never longer, so that all of it can be clicked. */
const EDIT_CHARACTERS = 50;

/** Its arguments are the title of the menu and the actions. */
export const MORE_COMMAND = 'kubelab.showLensActions';

/** VS Code drops an ordinary space after an icon. */
const GAP = '\u00a0';

/** The icons of VS Code that are nearest to the marks of the legend. It has no hourglass. */
const MARKS = {
  ready: '$(circle-filled)',
  starting: '$(color-mode)',
  waiting: '$(watch)',
  failing: '$(error)',
  stopping: '$(circle-slash)',
  done: '$(pass)',
  plain: '$(circle-small-filled)',
  absent: '$(circle-outline)',
  loading: '$(loading~spin)',
  differs: '$(diff-modified)',
  assumed: '≈',
} as const;

export interface Action extends vscode.Command {
  readonly icon: string;
  readonly tooltip: string;
  /** Replaces a long tooltip in the menu. */
  readonly hint?: string;
  /** The menu has it one level down. */
  readonly isRare?: boolean;
  /** Follows the title, unless the row is crowded. */
  readonly detail?: string;
}

export interface State extends Partial<Omit<vscode.Command, 'title'>> {
  readonly mark: keyof typeof MARKS;
  /** It needs the user's attention. It is failing, or it waits for something that will not come by itself. */
  readonly isProblem?: boolean;
  readonly text: string;
  /** A part of the text, for a crowded row. It leaves out a detail, and has no words of its own. */
  readonly gist?: string;
  /** Why Apply would fail. It takes the place of the tooltip. */
  readonly failure?: string | undefined;
}

export interface Row {
  /** `Deployment web` */
  readonly subject: string;
  /** In the first line of a file with several objects. */
  readonly applyFile?: Action | undefined;
  readonly apply: Action | undefined;
  /** The effect of Apply, which follows its title. Each further text leaves out a detail. */
  readonly endings?: readonly string[];
  /** The same in sentences, which begin its tooltip. */
  readonly effects?: readonly string[];
  /** For a text that the user has edited: what the server would say to it. */
  readonly edit?: 'accepted' | 'rejected' | undefined;
  readonly state: State | undefined;
  /** What if?, for a text that differs from its object in the cluster. */
  readonly trial?: Action | undefined;
  readonly suggested: Action | undefined;
  /** Open My App and Send Request, which stand before the menu. */
  readonly requests?: readonly Action[];
  /** Takes the place of the menu. */
  readonly last?: Action;
  readonly menu: readonly Action[];
}

export const LOADING: State = { mark: 'loading', text: 'loading' };

/** What a crowded row leaves out, in this order. Its menu and its tooltips still have everything. */
const DETAILS = ['second request', 'suggestion', 'second Apply', 'title', 'effect', 'state'] as const;

export function lensesOfRow(row: Row): readonly vscode.Command[] {
  for (let dropped = 0; ; dropped++) {
    const lenses = lensesWith(row, (detail) => DETAILS.indexOf(detail) >= dropped);
    const pinned = lenses.filter((lens) => lens === row.trial || lens.command === MORE_COMMAND);
    const others = lenses.filter((lens) => !pinned.includes(lens));
    const fitting = others.filter((_, at) => widthOf([...others.slice(0, at + 1), ...pinned]) <= VISIBLE_CHARACTERS);
    if (fitting.length === others.length) return lenses;
    // What if? and More… move ahead of whatever would push them out of sight.
    if (dropped === DETAILS.length || (fitting.length > 0 && widthOf(lenses) <= ROOM_CHARACTERS))
      return [...fitting, ...pinned, ...others.slice(fitting.length)];
  }
}

/**
 * The row of an edited manifest: `Apply | What if? | More…`. The card of the cluster view has the forecast, so the row
 * names it only if Apply will be rejected, or if that view is hidden.
 */
export function lensesOfEdit(
  row: Row,
  { isViewVisible }: { readonly isViewVisible: boolean },
): readonly vscode.Command[] {
  const { applyFile, edit, endings = [] } = row;
  const wordings = isViewVisible && edit === 'accepted' ? [''] : endings;
  const whole: Row = { ...row, state: undefined, suggested: undefined, requests: [] };
  // Apply File, and then What if?, give way to the forecast. The menu has both.
  const withoutFile = { ...whole, applyFile: undefined, menu: [applyFile ?? [], row.menu].flat() };
  const rows = [
    ...wordings.flatMap((ending) => [whole, withoutFile].map((each) => ({ ...each, endings: [ending] }))),
    ...wordings.map((ending) => ({ ...withoutFile, trial: undefined, endings: [ending] })),
    { ...withoutFile, endings: [edit === 'rejected' ? ' will be rejected' : ''] },
  ];
  const choices = rows.map((each) => lensesWith(each, (detail) => detail !== 'title' || each.applyFile === undefined));
  return choices.find((lenses) => widthOf(lenses) <= EDIT_CHARACTERS) ?? choices.at(-1) ?? [];
}

/** The row no longer says what Apply would do, and doesn't offer to try it. */
export function withoutEffects({ state, trial, menu, ...row }: Row): Row {
  const others = menu.filter((action) => action !== trial);
  return {
    ...row,
    edit: undefined,
    endings: [],
    effects: [],
    state: state && { ...state, failure: undefined },
    menu: others,
  };
}

function lensesWith(row: Row, has: (detail: (typeof DETAILS)[number]) => boolean): readonly vscode.Command[] {
  const { subject, applyFile, endings = [], effects = [], state, trial, suggested, requests = [], last } = row;
  const apply = row.apply && { ...row.apply, tooltip: [...effects, row.apply.tooltip].join('\n') };
  const ending = endings.at(has('effect') ? 0 : -1) ?? '';
  const isApplyInMenu = applyFile !== undefined && ending === '' && !has('second Apply');
  const first = [applyFile, isApplyInMenu ? undefined : apply]
    .filter((action) => action !== undefined)
    .map(({ icon, detail = '', ...lens }, index) => {
      const name = has('title') ? lens.title + detail : lens.title;
      const title = lens.command === apply?.command ? name + ending : name;
      return { ...lens, title: (index === 0 ? `$(${icon})${GAP}` : '') + plain(title) };
    });
  const menu = isApplyInMenu && apply !== undefined ? [apply, ...row.menu] : row.menu;
  const tooltip = menu.flatMap(({ title, isRare }) => (isRare ? [] : title)).join(', ');
  const more =
    menu.length === 0
      ? undefined
      : { title: `${MORE_ACTIONS}…`, command: MORE_COMMAND, arguments: [subject, menu], tooltip };
  // A problem keeps its Why?, and a row without a menu has no other place for its action.
  const isSuggested = has('suggestion') || state?.isProblem === true || more === undefined;
  const shownRequests = has('second request') ? requests : requests.slice(0, 1);
  const actions = new Set([trial, isSuggested ? suggested : undefined, ...shownRequests]);
  return [...first, state && stateLens(state, has('state')), ...actions, last ?? more].filter(
    (lens) => lens !== undefined,
  );
}

function stateLens(
  { mark, text, gist = text, failure, isProblem: _isProblem, ...link }: State,
  isWhole: boolean,
): vscode.Command {
  const shown = isWhole ? text : gist;
  const tooltip = [shown === text ? [] : text, failure ?? link.tooltip ?? []].flat().join('\n');
  return { command: '', ...link, title: MARKS[mark] + GAP + plain(shown), tooltip };
}

/** Names come from the user's text, and must not turn into icons. */
function plain(words: string): string {
  return words.replaceAll('$(', '$ (').replace(/[\r\n]+/g, ' ');
}

/** An icon is as wide as two characters. */
function widthOf(lenses: readonly vscode.Command[]): number {
  return lenses.map(({ title }) => title.replace(/^\$\(.*?\)/, '  ')).join(' | ').length;
}

export function createAction(
  icon: string,
  title: string,
  command: string,
  tooltip: string,
  ...values: unknown[]
): Action {
  return { icon, title, command: `kubelab.${command}`, tooltip, arguments: values };
}

export function rehearseAction(uri: vscode.Uri): Action {
  return createAction(
    'beaker',
    'Rehearse',
    'rehearse',
    'Test rollouts, drains and node failures for downtime (kubelab test)',
    uri,
  );
}

/** Beside a problem, it reads as the repair. So there it needs a revision that has worked. */
export function undoAction(ref: ObjectRef, problem: ProblemRow | undefined): Action | undefined {
  if (problem !== undefined && rollbackGoal(problem.remedy) === undefined) return undefined;
  if (!['deployments', 'statefulsets', 'daemonsets'].includes(ref.plural)) return undefined;
  return createAction(
    'discard',
    ACTION_NAMES.undoRollout,
    'undoRollout',
    `Roll ${ref.name} back (kubectl rollout undo)`,
    ref,
  );
}

export function whyAction(ref: ObjectRef, problem: ProblemRow): Action {
  return {
    ...createAction('question', ACTION_NAMES.why, 'why', problemLines(problem).join(' '), ref),
    hint: 'Show the cause of the problem, and how to fix it',
  };
}
