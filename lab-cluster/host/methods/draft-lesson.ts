// Returns the text of a lesson.yaml for recorded commands. It runs them in a cluster of its own.
import { draftLesson as draft, type Recording } from '../../features/course/draft-lesson.ts';
import { check, isMap, isText, optional, text } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

const steps = check<Recording['steps']>(
  'a list of steps, each with a title and a script',
  (value) => Array.isArray(value) && value.every((step) => isMap(step) && isText(step['title']) && isText(step['script'])),
);

export const draftLesson = defineMethod({
  name: 'draftLesson',
  params: { title: text, steps, files: optional(files) },
  run: (_lab, recording) => draft(recording),
});
