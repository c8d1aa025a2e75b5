// Takes back the user's last change. `title` names it, and is missing if there was none.
import { Undo } from '../undo.ts';
import { defineMethod } from './method.ts';

export const undo = defineMethod({
  name: 'undo',
  params: {},
  run: async (lab) => ({ title: await lab.feature(Undo).undo(), state: lab.state() }),
});
