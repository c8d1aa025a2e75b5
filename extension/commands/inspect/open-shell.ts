// Opens a terminal with a shell in a container.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { containerTitle } from '../../pods/container-ref.ts';
import { PodTerminal } from '../../pods/pod-terminal.ts';
import { startShell } from '../../pods/shell.ts';
import { vscode } from '../../vscode.ts';
import { defineTerminalCommand } from './terminal-command.ts';

export const openShell = defineTerminalCommand({
  id: 'kubelab.openShell',
  title: ACTION_NAMES.openShell,
  icon: 'terminal',
  keywords: 'Exec into Pod',
  withInit: false,
  kubectl: { verb: 'exec -it', end: ' -- sh' },
  open({ lab, api }, container) {
    const pty = new PodTerminal({ lab, api, container, hasShell: true }, startShell);
    vscode.window
      .createTerminal({ name: containerTitle(container), pty, iconPath: new vscode.ThemeIcon('terminal') })
      .show();
  },
});
