// Shows the next hint for the current task of a lesson or drill.
import { defineCommand, when } from '../command.ts';
import { hasLesson } from '../palette/picker-conditions.ts';

export const showHint = defineCommand({
  id: 'kubelab.showHint',
  title: 'Show a Hint',
  palette: when.lesson,
  picker: { name: 'lessons', hint: 'help when you are stuck; costs 1 point in a drill', when: hasLesson },
  run: (app) => app.course.load().lesson.act({ type: 'showHint' }),
});
