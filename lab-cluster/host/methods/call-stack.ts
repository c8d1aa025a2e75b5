// The chain of causes at the place where the cluster has paused, and the breakpoints that it has hit there.
import { Debugger } from '../debugger.ts';
import { flag } from './checks.ts';
import { defineMethod } from './method.ts';

export const callStack = defineMethod({
  name: 'callStack',
  params: { finish: flag },
  run: (lab, params) => lab.feature(Debugger).stop(params),
});
