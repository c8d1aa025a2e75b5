// Solves the current task of the lesson for the learner.
import { defineCommand } from '../command.ts';

export const skipTask = defineCommand({
  id: 'kubelab.skipTask',
  title: 'Skip Task',
  palette: 'kubelab.lesson == lesson',
  picker: {
    name: 'lessons',
    hint: 'run its solution',
    when: ({ course }) => course.loaded?.lesson.runningKind === 'lesson',
  },
  run: (app) => app.course.load().lesson.act({ type: 'skip' }),
});
