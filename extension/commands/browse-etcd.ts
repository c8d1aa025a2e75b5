// Shows the keys in etcd as a tree.
import { defineCommand, when } from './command.ts';

export const browseEtcd = defineCommand({
  id: 'kubelab.browseEtcd',
  title: 'Browse the Keys in etcd',
  icon: '$(database)',
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '4_etcd@1' }],
  async run(app, folder) {
    if (await app.ensureCluster())
      await (await import('../etcd/key-browser.ts')).keyBrowser(app).show(typeof folder === 'string' ? folder : undefined);
  },
});
