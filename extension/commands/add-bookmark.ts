// Gives the present instant a name.
import { loadTime } from '../time/load-time.ts';
import { defineCommand, when } from './command.ts';

export const addBookmark = defineCommand({
  id: 'kubelab.addBookmark',
  title: 'Add Bookmark',
  icon: '$(add)',
  palette: when.running,
  menus: [
    { menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '6_past@4' },
    { menu: 'view/title', when: 'view == kubelab.bookmarks', group: 'navigation' },
  ],
  run: async (app, argument) => (await loadTime()).addBookmark(app, argument),
});
