// Goes back to the write that gave a field of an object its value, and pauses there.
import { Debugger } from '../debugger.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const runBack = defineMethod({
  name: 'runBack',
  params: { object: text, field: text },
  async run(lab, { object, field }) {
    await lab.feature(Debugger).runBack(object, field);
    return lab.state();
  },
});
