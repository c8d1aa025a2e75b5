// Says what is wrong with the text of a breakpoint. The result is empty for a valid one.
import { readBreakpoint } from '../../features/debug/breakpoint.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const checkBreakpoint = defineMethod({
  name: 'checkBreakpoint',
  params: { text },
  run(lab, params) {
    const read = readBreakpoint(params.text, lab.cluster);
    return typeof read === 'string' ? read : '';
  },
});
