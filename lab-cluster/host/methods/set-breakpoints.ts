// Replaces the breakpoints. The result has the problem of each text, which is empty for a valid one.
import { Debugger } from '../debugger.ts';
import { check, isTexts } from './checks.ts';
import { defineMethod } from './method.ts';

export const setBreakpoints = defineMethod({
  name: 'setBreakpoints',
  params: { texts: check<readonly string[]>('a list of texts', isTexts) },
  run: (lab, { texts }) => lab.feature(Debugger).set(texts),
});
