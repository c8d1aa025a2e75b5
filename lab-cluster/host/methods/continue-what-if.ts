// Runs the copies of a What if for a moment, and returns how far they are.
import { WhatIfRunner } from '../what-if-runner.ts';
import { defineMethod } from './method.ts';

export const continueWhatIf = defineMethod({
  name: 'continueWhatIf',
  params: {},
  run: (lab) => lab.feature(WhatIfRunner).proceed(),
});
