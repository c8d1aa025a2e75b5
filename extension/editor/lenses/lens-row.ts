// Lays out one row of CodeLenses: Apply, the state, the action that fits it best, and a menu with all actions. Pure.
import { problemLines } from '../../kube/verdict-texts.ts';
import type * as vscode from 'vscode';
import type { ProblemRow } from '../../../lab-cluster/index.ts';
import { rollbackGoal } from '../../../lab-cluster/base/text/remedy.ts';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';

/** What fits between the side bar and the cluster view on a screen of 1366 px. VS Code cuts off the rest of a row. */
export const ROW_CHARACTERS = 65;
const MAX_LENSES = 4;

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
  /** Replaces the title in a row that has no room for it. */
  readonly short?: string;
}

export interface State extends Partial<Omit<vscode.Command, 'title'>> {
  readonly mark: keyof typeof MARKS;
  /** It needs the user's attention. It is failing, or it waits for something that will not come by itself. */
  readonly isProblem?: boolean;
  readonly text: string;
  /** Replaces the text if there is room. */
  readonly long?: string;
  /** Replaces a text that does not fit. */
  readonly short?: string;
}

export interface Row {
  /** `Deployment web` */
  readonly subject: string;
  readonly apply: readonly Action[];
  /** The effect of the last Apply, from the longest wording to the shortest. One of them follows its title. */
  readonly endings?: readonly string[];
  readonly state: State | undefined;
  readonly suggested: Action | undefined;
  /** Open and Send request. They stand before the menu, as icons if the row has no room for words. */
  readonly requests?: readonly Action[];
  /** Takes the place of the menu. */
  readonly last?: Action;
  readonly menu: readonly Action[];
}

export const LOADING: State = { mark: 'loading', text: 'loading' };

/** What a row gives up for the effect of Apply, in this order. A click on the state, and the menu, still lead to every action. */
const SAVINGS = ['long titles', 'suggestion', 'icons', 'word More'] as const;

export function lensesOfRow(row: Row): readonly vscode.Command[] {
  const { requests = [] } = row;
  if (requests.length === 0) return bestLayout(row, ROW_CHARACTERS);
  const words = requests.map((action) => ({ ...action, title: action.short ?? action.title }));
  const icons = requests.map((action) => ({ ...action, title: `$(${action.icon})`, tooltip: `${action.title}: ${action.tooltip}` }));
  const layoutsWithin = (room: number): readonly (readonly vscode.Command[])[] => {
    const lenses = bestLayout(row, room);
    const bases = [lenses, ...narrowerLayouts(lenses, row)];
    return [withActions(lenses, requests), ...[words, icons].flatMap((added) => bases.map((base) => withActions(base, added)))];
  };
  // The state gives up its words last.
  for (let room = ROW_CHARACTERS; ; room--) {
    const fitting = layoutsWithin(room).find((lenses) => widthOf(lenses) <= ROW_CHARACTERS || room === 0);
    if (fitting !== undefined) return fitting;
  }
}

/** Adds those that the row lacks, before its menu. */
function withActions(lenses: readonly vscode.Command[], actions: readonly Action[]): readonly vscode.Command[] {
  return lenses.toSpliced(-1, 0, ...actions.filter(({ command }) => !lenses.some((lens) => lens.command === command)));
}

/** A row gives up the number of objects in Apply file, and then the word More. */
function narrowerLayouts(lenses: readonly vscode.Command[], { apply: [first] }: Row): readonly (readonly vscode.Command[])[] {
  const { title = '', short = title } = first ?? {};
  const narrow = lenses.map((lens) => ({ ...lens, title: lens.title.replace(title, short) }));
  return [narrow, narrow.map((lens) => (lens.command === MORE_COMMAND ? { ...lens, title: '…' } : lens))];
}

/** Takes the most telling layout that fits. */
function bestLayout(row: Row, width: number): readonly vscode.Command[] {
  const fits = (lenses: readonly vscode.Command[]): boolean => widthOf(lenses) <= width;
  const { endings = [], state } = row;
  const { text = '', long, short = text } = state ?? {};
  const richest = layoutOf(row, endings[0] ?? '', long ?? text, 0);
  if ((state === undefined && endings.length === 0) || fits(richest)) return richest;
  const savings = endings.length > 0 ? [0, 1, 2, 3, 4] : state?.mark === 'differs' ? [0, 1] : [0];
  const texts = [...[text, short].flatMap((shown) => endings.map((ending) => [ending, shown])), ['', text], ['', short]];
  const layouts = texts.flatMap(([ending = '', shown = '']) => savings.map((count) => layoutOf(row, ending, shown, count)));
  const room = width - widthOf(layoutOf(row, '', '', 0));
  return layouts.find(fits) ?? layoutOf(row, '', `${short.slice(0, room - 1).trimEnd()}…`, 0);
}

function layoutOf({ subject, apply, state, suggested, last, menu }: Row, ending: string, shown: string, saved: number): vscode.Command[] {
  const has = (part: (typeof SAVINGS)[number]): boolean => SAVINGS.indexOf(part) >= saved;
  // Names come from the user's text, and must not turn into icons.
  const plain = (words: string): string => words.replaceAll('$(', '$ (').replace(/[\r\n]+/g, ' ');
  const first = apply.map(({ icon, short, ...lens }, index) => {
    const title = (has('long titles') ? lens.title : (short ?? lens.title)) + (index === apply.length - 1 ? ending : '');
    return { ...lens, title: (index === 0 && has('icons') ? `$(${icon})${GAP}` : '') + plain(title) };
  });
  const more = {
    title: has('word More') ? 'More…' : '…',
    command: MORE_COMMAND,
    arguments: [subject, menu],
    tooltip: menu.flatMap(({ title, isRare }) => (isRare ? [] : title)).join(', '),
  };
  const actions = [(has('suggestion') && suggested) || [], last ?? (menu.length > 0 ? more : [])].flat();
  const end = actions.slice(first.length + Number(state !== undefined) - MAX_LENSES);
  if (state === undefined) return [...first, ...end];
  const { mark, text, short: _short, long: _long, isProblem, ...link } = state;
  const tooltip = [shown.startsWith(text) ? [] : text, link.tooltip ?? []].flat().join('\n');
  const start = has('icons') || isProblem ? MARKS[mark] + GAP : '';
  return [...first, { command: '', ...link, title: start + plain(shown), tooltip }, ...end];
}

/** An icon is as wide as two characters. */
export function widthOf(lenses: readonly { readonly title: string }[]): number {
  return lenses.map(({ title }) => title.replace(/^\$\(.*?\)/, '  ')).join(' | ').length;
}

export function createAction(icon: string, title: string, command: string, tooltip: string, ...values: unknown[]): Action {
  return { icon, title, command: `kubelab.${command}`, tooltip, arguments: values };
}

export function rehearseAction(uri: vscode.Uri): Action {
  return createAction('beaker', 'Rehearse', 'rehearse', 'Test rollouts, drains and node failures for downtime (kubelab test)', uri);
}

/** Beside a problem, it reads as the repair. So there it needs a revision that has worked. */
export function undoAction(ref: ObjectRef, problem: ProblemRow | undefined): Action | undefined {
  if (problem !== undefined && rollbackGoal(problem.remedy) === undefined) return undefined;
  if (!['deployments', 'statefulsets', 'daemonsets'].includes(ref.plural)) return undefined;
  return createAction('discard', 'Undo rollout', 'undoRollout', `Roll ${ref.name} back (kubectl rollout undo)`, ref);
}

export function whyAction(ref: ObjectRef, problem: ProblemRow): Action {
  return {
    ...createAction('question', 'Why?', 'why', problemLines(problem).join(' '), ref),
    hint: 'Show the cause of the problem, and how to fix it',
  };
}
