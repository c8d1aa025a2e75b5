// What can go wrong with the page's storage, and how the user is told.
import { isStorageBlocked, isStorageFull } from '../../../lab-cluster/host/stored/record-folder.ts';

/** `cause` is the browser's message. */
export type StorageProblem =
  | { readonly type: 'blocked' | 'full' | 'notRead' | 'notWritten'; readonly cause: string }
  | { readonly type: 'unreadableRows'; readonly cause: string; readonly keys: readonly string[] };

const ADVICE = 'You can continue, but export your work before you close this tab.';
const MAX_NAMES = 3;
const NAMES: readonly (readonly [RegExp, string])[] = [
  [/^\/workspace\/(.*)/s, 'the file $1'],
  [/^global:kubelab\.course\..*/, 'your progress'],
  [/^\/storage\/shared\/attempts\b.*/, 'the review of an attempt'],
  [/^\/storage\/shared\/work\b.*/, 'your work for a hand-in'],
  [/.*\/workspace\/exam-practice\b.*/, 'your exam task'],
  [/.*\/workspace\/exam\/\w+-(\d+)\.json/, 'task $1 of your mock exam'],
  [/.*\/workspace\/exam\b.*/, 'your mock exam'],
  [/.*\/terminal-undo\b.*/, 'the terminal’s undo history'],
  [/^\/.*\/(.*\/.*)/s, 'the file $1'],
  [/^tab .*/, 'the place where you stopped'],
];

export function problemOf(error: unknown, otherwise: 'notRead' | 'notWritten'): StorageProblem {
  return {
    type: isStorageFull(error) ? 'full' : isStorageBlocked(error) ? 'blocked' : otherwise,
    cause: (error as Error).message,
  };
}

export function problemText(problem: StorageProblem): string {
  const cause = problem.cause.replace(/\.$/, '');
  switch (problem.type) {
    case 'blocked':
      return `This browser does not let the page save anything. ${ADVICE}`;
    case 'full':
      return `The browser's storage is full, so new changes are not saved. ${ADVICE}`;
    case 'notWritten':
      return `The browser could not save your latest changes (${cause}). ${ADVICE}`;
    case 'notRead':
      return `The browser could not read your saved work (${cause}). The page leaves it unchanged, and saves nothing new.`;
    case 'unreadableRows':
      return `The browser could not read ${namesOf(problem.keys)} (${cause}). Changes to that part are not saved. Your other work is saved as usual.`;
  }
}

export function namesOf(keys: readonly string[]): string {
  const names = [...new Set(keys.map(nameOfRow))];
  const more = names.splice(MAX_NAMES).length;
  return new Intl.ListFormat('en-GB').format(more === 0 ? names : [...names, `${more} more`]);
}

function nameOfRow(key: string): string {
  const rule = NAMES.find(([pattern]) => pattern.test(key));
  return rule === undefined ? 'a setting' : key.replace(...rule);
}
