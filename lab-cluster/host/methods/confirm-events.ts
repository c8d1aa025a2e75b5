// Reports how many events the client has handled since the worker began.
import { Backlog } from '../backlog.ts';
import { whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const confirmEvents = defineMethod({
  name: 'confirmEvents',
  params: { count: whole },
  run(lab, { count }) {
    lab.feature(Backlog).confirm(count);
    return null;
  },
});
