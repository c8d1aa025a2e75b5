// Shows the causes of a drill whose time is up, or that the learner has given up. Its cluster and its goals stay.
import { LessonFeed } from '../lesson-feed.ts';
import { defineMethod } from './method.ts';

export const endDrill = defineMethod({
  name: 'endDrill',
  params: {},
  run(lab) {
    lab.feature(LessonFeed).running?.reveal();
    lab.feature(LessonFeed).recorder?.stop();
    // The answer waits until the end of the recording is saved.
    lab.changeCount++;
    return null;
  },
});
