// Ends the task that the teacher records, and begins the next one.
import { defineCommand } from './command.ts';

export const recordNextTask = defineCommand({
  id: 'kubelab.recordNextTask',
  title: 'Record the Next Task',
  palette: 'kubelab.recording',
  run: (app, title) => app.course.load().teacher.nextTask(typeof title === 'string' ? title : undefined),
});
