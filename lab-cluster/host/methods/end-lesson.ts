// Ends the running lesson. Its cluster stays.
import { defineMethod } from './method.ts';

export const endLesson = defineMethod({
  name: 'endLesson',
  params: {},
  run(lab) {
    lab.lesson.set(undefined);
    return null;
  },
});
