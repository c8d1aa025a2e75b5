// Starts the running lesson or drill again, with a new cluster and its original files.
import { defineCommand, when } from '../command.ts';
import { hasLesson } from '../palette/picker-conditions.ts';

export const resetLesson = defineCommand({
  id: 'kubelab.resetLesson',
  title: 'Reset Lesson',
  palette: when.lesson,
  icon: '$(discard)',
  picker: { name: 'lessons', hint: 'start it over', when: hasLesson },
  menus: [{ menu: 'view/title', when: 'view == kubelab.lessons && kubelab.lesson', group: 'navigation@2' }],
  run: (app) => app.course.load().lesson.reset(),
});
