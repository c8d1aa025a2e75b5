// Makes a link to your files, or to the whole cluster at this instant.
import { defineCommand } from '../command.ts';
import { hasCluster } from '../palette/picker-conditions.ts';

export const shareLink = defineCommand({
  id: 'kubelab.shareLink',
  title: 'Share as a Link',
  needsCluster: true,
  picker: { name: 'share', hint: 'opens your files, or this whole cluster', when: hasCluster },
  async run(app) {
    const link = await app.links().make();
    if (link !== undefined) await app.links().screen.offer(link);
  },
});
