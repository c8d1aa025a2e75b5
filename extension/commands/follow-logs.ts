// Opens a terminal that shows the log of a container, and its new lines.
import { startLog } from '../pods/log.ts';
import { podMenus, withPods } from './container-target.ts';
import { defineTerminalCommand } from './terminal-command.ts';

export const followLogs = defineTerminalCommand({
  id: 'kubelab.followLogs',
  title: 'Follow Logs',
  icon: 'output',
  menus: podMenus(2, withPods),
  withInit: true,
  start: startLog,
  prefix: 'Logs: ',
  kubectl: { verb: 'logs -f', end: '' },
});
