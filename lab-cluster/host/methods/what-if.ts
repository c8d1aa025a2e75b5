// Runs a script on a copy of the lesson's cluster. `files` are the learner's.
import { whatIf as tryOnCopy } from '../../features/course/what-if.ts';
import { optional, text } from './checks.ts';
import { files } from './lesson-checks.ts';
import { LessonFeed } from '../lesson-feed.ts';
import { Spares } from '../spares/spares.ts';
import { defineMethod } from './method.ts';

export const whatIf = defineMethod({
  name: 'whatIf',
  params: { script: text, files: optional(files) },
  run(lab, { script, files: own }) {
    const { progress } = lab.feature(LessonFeed);
    return tryOnCopy(progress, (end) => lab.feature(Spares).replayTo(end), script, own ?? progress.lesson.files);
  },
});
