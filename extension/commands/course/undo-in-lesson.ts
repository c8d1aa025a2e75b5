// Returns the lesson's cluster to the moment before the learner's last change.
import { defineCommand, when } from '../command.ts';
import { hasLesson } from '../palette/picker-conditions.ts';

export const undoInLesson = defineCommand({
  id: 'kubelab.undoInLesson',
  title: 'Undo the Last Change in the Lesson',
  palette: when.lesson,
  picker: { name: 'lessons', hint: 'take back a mistake', when: hasLesson },
  run: (app) => app.course.load().lesson.act({ type: 'undo' }),
});
