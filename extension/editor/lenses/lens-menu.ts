// The menu behind More… in a row of CodeLenses.
import { MORE_ACTIONS } from '../../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../../vscode.ts';
import { type Action, MORE_COMMAND } from './lens-row.ts';

/** A list cuts off a longer description. A detail has a line of its own. */
const MAX_DESCRIPTION = 70;

export async function showActions(title: string, actions: readonly Action[] = []): Promise<void> {
  const rare = actions.filter(({ isRare }) => isRare).map((action) => ({ ...action, isRare: false }));
  const names = rare.map((action) => action.title).join(', ');
  const more: Action = {
    icon: 'ellipsis',
    title: `${MORE_ACTIONS}…`,
    tooltip: names,
    command: MORE_COMMAND,
    arguments: [title, rare],
  };
  const items = [...actions.filter(({ isRare }) => !isRare), ...(rare.length > 0 ? [more] : [])].map((action) => {
    const { icon, tooltip, hint = tooltip } = action;
    return {
      label: `$(${icon}) ${action.title}`,
      [hint.length > MAX_DESCRIPTION ? 'detail' : 'description']: hint,
      action,
    };
  });
  const options = { title, placeHolder: 'Choose an action', matchOnDescription: true, matchOnDetail: true };
  const { action } = (await vscode.window.showQuickPick(items, options)) ?? {};
  if (action !== undefined)
    await vscode.commands.executeCommand(action.command, ...((action.arguments ?? []) as unknown[]));
}
