// Returns the text of a lesson.yaml for recorded commands. It runs them in a cluster of its own.
import { draftLesson as draft, type Recording } from '../../features/course/draft-lesson.ts';
import { check, isMap, isText, optional, text } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';
import { releaseParams } from './start-options.ts';
import { choiceIn } from '../../api/shared/releases/choice.ts';

const steps = check<Recording['steps']>(
  'a list of steps, each with a title and a script',
  (value) =>
    Array.isArray(value) && value.every((step) => isMap(step) && isText(step['title']) && isText(step['script'])),
);

export const draftLesson = defineMethod({
  name: 'draftLesson',
  params: { title: text, steps, files: optional(files), ...releaseParams },
  run: (_lab, { kubernetes, featureGates, ...recording }) =>
    draft({ ...recording, ...choiceIn({ kubernetes, featureGates }) }),
});
