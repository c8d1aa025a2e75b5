// Shows the keys in etcd as a tree.
import { defineCommand } from '../command.ts';

export const browseEtcd = defineCommand({
  id: 'kubelab.browseEtcd',
  title: 'Browse etcd Keys',
  icon: '$(database)',
  picker: { name: 'inspect', hint: 'see what the cluster stores' },
  async run(app, folder) {
    if (await app.ensureCluster())
      await (await import('../../etcd/key-browser.ts'))
        .keyBrowser(app)
        .show(typeof folder === 'string' ? folder : undefined);
  },
});
