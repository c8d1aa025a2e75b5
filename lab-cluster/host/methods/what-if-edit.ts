// The methods that try an edit on a copy of the cluster: the user's files, or the repair of a problem.
import type { EditQuestion } from '../../pictures/inside/what-if/change-types.ts';
import { WhatIfRunner } from '../what-if-runner.ts';
import { check, isMap, isText, optional, text, whatIfStart } from './checks.ts';
import { defineMethod } from './method.ts';

const editQuestion = check<EditQuestion>('files with a namespace, or the object to repair', (value) => {
  if (!isMap(value)) return false;
  const { files, namespace, broken } = value;
  if (files === undefined) return isText(broken) && Object.keys(value).length === 1;
  const isFile = (file: unknown): boolean => isMap(file) && isText(file['name']) && isText(file['text']);
  return Array.isArray(files) && files.every(isFile) && isText(namespace) && Object.keys(value).length === 2;
});

/** For the view. `continueWhatIf` then does the work. */
export const beginWhatIfEdit = defineMethod({
  name: 'beginWhatIfEdit',
  params: { question: editQuestion, start: optional(whatIfStart) },
  run: (lab, { question, start }) => lab.feature(WhatIfRunner).beginForView(question, start),
});

/**
 * For `kubelab what-if`, which chooses a name for its run. Its first call has the question, and each further one works
 * for a moment.
 */
export const whatIfCommand = defineMethod({
  name: 'whatIfCommand',
  params: { run: text, question: optional(editQuestion) },
  run(lab, { run, question }) {
    const [runner, caller] = [lab.feature(WhatIfRunner), `command ${run}`];
    return question === undefined ? runner.proceed(caller) : runner.begin(question, caller);
  },
});
