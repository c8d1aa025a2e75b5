// Reads and clicks the CodeLenses of the active editor.
import { expect } from 'vitest';
import type * as api from 'vscode';
import type { Action } from '../../editor/lenses/lens-row.ts';
import type { User } from './user.ts';

/** By line. It also checks that each action, in a row or in its menu, begins with the title of its command. */
export function lensRowsOf(user: User): ReadonlyMap<number, readonly api.Command[]> {
  const rows = new Map<number, api.Command[]>();
  for (const { range, command } of user.window.languages.lenses.get(user.editor.document) ?? [])
    if (command !== undefined) rows.set(range.start.line, [...(rows.get(range.start.line) ?? []), command]);
  const actions = [...rows.values()].flatMap((row) =>
    row.flatMap((lens) => (lens.title === 'More…' ? (lens.arguments?.[1] as Action[]) : lens)),
  );
  for (const action of actions) {
    const name = user.app.commands.find(({ id }) => id === action.command)?.title;
    // A state has a command too. A note says Simplified, and a chart has helm's words Install and Upgrade.
    const isAction = 'icon' in action || action.command.startsWith('kubelab.apply');
    if (name !== undefined && isAction && !/showCoverage|applySource|chooseForSource/.test(action.command))
      expect(action.title).toContain(name);
  }
  return rows;
}

export async function clicksLens(user: User, title: string): Promise<void> {
  const lens =
    [...lensRowsOf(user).values()].flat().find((each) => each.title.includes(title)) ??
    expect.fail(`no CodeLens says ${title}`);
  await user.does(`clicks ${title}`, () =>
    user.window.commands.executeCommand(lens.command, ...((lens.arguments ?? []) as unknown[])),
  );
}
