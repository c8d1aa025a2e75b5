// Stops serving the cluster to kubectl. The cluster keeps running.
import { defineCommand } from '../commands/command.ts';
import type { DesktopApp } from './desktop-app.ts';

export const unserve = defineCommand({
  id: 'kubelab.unserve',
  title: 'Stop Serving the Cluster to kubectl',
  palette: 'kubelab.served',
  picker: {
    name: 'cluster',
    hint: 'the cluster keeps running',
    when: (app: DesktopApp) => app.kubectl.served !== undefined,
  },
  async run(app: DesktopApp) {
    await app.kubectl.stop();
  },
});
