// Opens a session with a pod as the cluster's administrator: exec, attach or port-forward, by the path of the
// subresource. The worker sends `session` events with the returned number.
import { SessionFeed } from '../session-feed.ts';
import { ADMIN } from '../../cluster/inputs/kubectl-process.ts';
import { optional, text, texts } from './checks.ts';
import { defineMethod } from './method.ts';

export const openSession = defineMethod({
  name: 'openSession',
  params: { path: text, query: optional(texts) },
  run: (lab, { path, query = {} }) => ({
    session: lab.feature(SessionFeed).open({ method: 'POST', path, query, user: ADMIN }),
  }),
});
