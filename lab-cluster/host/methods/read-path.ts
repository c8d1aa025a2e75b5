// Reads the file of a teacher's path. It needs no cluster.
import { readPath as read } from '../../features/paths/read-path.ts';
import { check, isTexts, text } from './checks.ts';
import { defineMethod } from './method.ts';

const ids = check<readonly string[]>('the ids of steps', isTexts);

export const readPath = defineMethod({
  name: 'readPath',
  params: { fileName: text, content: text, steps: ids },
  run: (_lab, { fileName, content, steps }) => read(fileName, content, steps),
});
