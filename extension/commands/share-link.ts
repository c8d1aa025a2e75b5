// Makes a link that opens the cluster at this instant, with its files and commands.
import { defineCommand, when } from './command.ts';

export const shareLink = defineCommand({
  id: 'kubelab.shareLink',
  title: 'Share as a Link',
  palette: when.running,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '7_share@0' }],
  async run(app) {
    const link = await app.links().make();
    if (link !== undefined) await app.links().screen.offer(link);
  },
});
