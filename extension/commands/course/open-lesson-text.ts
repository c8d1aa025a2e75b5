// Shows the text of the lesson with this id, without starting a cluster. Other arguments lead to the running lesson, or
// to Home.
import { defineCommand } from '../command.ts';

export const openLessonText = defineCommand({
  id: 'kubelab.openLessonText',
  title: 'Read a Lesson',
  palette: false,
  run: (app, id) => app.course.load().lesson.open(typeof id === 'string' ? id : undefined),
});
