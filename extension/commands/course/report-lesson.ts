// Opens a report about the lesson on the page, with the learner's attempt. It sends nothing.
import { defineCommand } from '../command.ts';

export const reportLesson = defineCommand({
  id: 'kubelab.reportLesson',
  title: 'Report a Broken Lesson',
  palette: false,
  picker: { name: 'lessons', hint: 'prepare a report for its author' },
  menus: [{ menu: 'view/title', when: 'view == kubelab.lessons', group: '1_learner@3' }],
  run: (app) => app.course.load().lesson.report(),
});
