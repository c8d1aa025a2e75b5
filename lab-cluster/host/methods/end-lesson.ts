// Ends the running lesson. Its cluster stays.
import { LessonFeed } from '../lesson-feed.ts';
import { defineMethod } from './method.ts';

export const endLesson = defineMethod({
  name: 'endLesson',
  params: {},
  run(lab) {
    lab.feature(LessonFeed).set(undefined);
    return null;
  },
});
