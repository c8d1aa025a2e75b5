// Gives a cluster that has just continued from its saved state its history back, if that replays exactly and quickly.
import { TimeTravel } from '../time-travel.ts';
import { Undo } from '../undo.ts';
import { defineMethod } from './method.ts';

export const undoRestart = defineMethod({
  name: 'undoRestart',
  params: {},
  async run(lab) {
    await lab.feature(Undo).keepingRedo(() => lab.feature(TimeTravel).undoRestart());
    return lab.state();
  },
});
