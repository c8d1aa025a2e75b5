// Checks a value, and prepares its runs on copies of the cluster. `continueWhatIf` then does the work.
import { WhatIfRunner } from '../what-if-runner.ts';
import { amount, boxAddress, optional, text, whatIfStart } from './checks.ts';
import { defineMethod } from './method.ts';

export const beginWhatIf = defineMethod({
  name: 'beginWhatIf',
  params: { address: boxAddress, timeUs: optional(amount), field: text, value: text, start: optional(whatIfStart) },
  run: (lab, { start, ...question }) => lab.feature(WhatIfRunner).beginForView(question, start),
});
