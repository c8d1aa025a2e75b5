// Stops the replay of a rewind, a fork or a session file, if one runs.
import { TimeTravel } from '../time-travel.ts';
import { defineMethod } from './method.ts';

export const cancelReplay = defineMethod({
  name: 'cancelReplay',
  params: {},
  run: (lab) => (lab.feature(TimeTravel).cancel(), null),
});
