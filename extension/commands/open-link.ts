// Opens the cluster of a link, or of a file that holds a link.
import { defineCommand } from './command.ts';

export const openLink = defineCommand({
  id: 'kubelab.openLink',
  title: 'Open a Link',
  menus: [{ menu: 'explorer/context', when: 'resourceExtname == .kubelab-link' }],
  run: async (app, source) => void (await app.links().open(source)),
});
