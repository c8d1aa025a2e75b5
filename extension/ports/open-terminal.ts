// Opens a terminal whose kubectl uses the cluster of this window.
import { openKubectlTerminal } from '../lab/kubectl-terminal.ts';
import { defineCommand, when } from '../commands/command.ts';
import { serveThen } from './serve.ts';
import type { DesktopApp } from './desktop-app.ts';

export const openTerminal = defineCommand({
  id: 'kubelab.openTerminal',
  title: 'Open a Terminal for Your Own kubectl',
  icon: '$(terminal)',
  enablement: when.trusted,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '8_kubectl@0' }],
  async run(app: DesktopApp) {
    if (!(await app.ensureCluster())) return;
    await serveThen(app, (served) => void openKubectlTerminal(served));
  },
});
