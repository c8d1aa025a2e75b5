// Runs a script on a copy of the lesson's cluster. `files` are the learner's.
import { whatIf as tryOnCopy } from '../../features/course/what-if.ts';
import { optional, text } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

export const whatIf = defineMethod({
  name: 'whatIf',
  params: { script: text, files: optional(files) },
  run: ({ lesson: { progress }, options }, { script, files: own }) => tryOnCopy(progress, options, script, own ?? progress.lesson.files),
});
