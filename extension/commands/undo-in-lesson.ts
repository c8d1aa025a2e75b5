// Returns the lesson's cluster to the moment before the learner's last change.
import { defineCommand } from './command.ts';

export const undoInLesson = defineCommand({
  id: 'kubelab.undoInLesson',
  title: 'Undo the Last Change in the Lesson',
  palette: 'kubelab.lesson',
  run: (app) => app.course.load().act({ type: 'undo' }),
});
