// Does what a button of the debug toolbar does: pauses the cluster, and moves it forwards or backwards.
import { Debugger, MOVES } from '../debugger.ts';
import { check } from './checks.ts';
import { defineMethod } from './method.ts';

const how = check<(typeof MOVES)[number]>(`one of ${MOVES.join(', ')}`, (value) =>
  MOVES.some((move) => move === value),
);

export const debugMove = defineMethod({
  name: 'debugMove',
  params: { how },
  run: async (lab, params) => ({ notice: await lab.feature(Debugger).move(params.how), ...lab.state() }),
});
