// Starts the running lesson or drill again, with a new cluster and its original files.
import { defineCommand } from './command.ts';

export const resetLesson = defineCommand({
  id: 'kubelab.resetLesson',
  title: 'Reset Lesson',
  icon: '$(discard)',
  palette: 'kubelab.lesson',
  menus: [{ menu: 'view/title', when: 'view == kubelab.lessons && kubelab.lesson', group: 'navigation@2' }],
  run: (app) => app.course.load().reset(),
});
