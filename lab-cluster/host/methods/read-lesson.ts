// Reads the files of a lesson. It needs no cluster.
import { readLesson as read } from '../../features/course/read-lesson.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

export const readLesson = defineMethod({
  name: 'readLesson',
  params: { folder: files },
  run: (_lab, { folder }) => read(folder),
});
