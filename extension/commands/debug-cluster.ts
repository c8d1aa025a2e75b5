// Starts VS Code's debugger for the cluster, with its toolbar and its breakpoints.
import { defineCommand, when } from './command.ts';

export const debugCluster = defineCommand({
  id: 'kubelab.debugCluster',
  title: 'Debug the Cluster',
  icon: '$(debug-alt)',
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '6_debug@0' }],
  async run(app) {
    await app.debug.attach();
  },
});
