// Continues from a bookmark, also from one of another timeline. Another bookmark keeps the present.
import { TimeTravel } from '../time-travel.ts';
import { whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const goToBookmark = defineMethod({
  name: 'goToBookmark',
  params: { id: whole },
  run: async (lab, { id }) => ({ ...(await lab.feature(TimeTravel).goTo(id)), state: lab.state() }),
});
