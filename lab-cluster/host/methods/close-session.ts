// Closes a session by its number.
import { SessionFeed } from '../session-feed.ts';
import { whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const closeSession = defineMethod({
  name: 'closeSession',
  params: { session: whole },
  run(lab, { session }) {
    lab.feature(SessionFeed).close(session);
    return null;
  },
});
