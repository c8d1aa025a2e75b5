// Reads the log of a container as the cluster's administrator, and follows it if the query says so. The worker sends
// `session` events with the returned number, which `closeSession` ends.
import { SessionFeed } from '../session-feed.ts';
import { ADMIN } from '../../cluster/inputs/kubectl-process.ts';
import { optional, text, texts } from './checks.ts';
import { defineMethod } from './method.ts';

export const openLog = defineMethod({
  name: 'openLog',
  params: { path: text, query: optional(texts) },
  run: (lab, { path, query = {} }) => ({
    session: lab.feature(SessionFeed).openLog({ method: 'GET', path, query, user: ADMIN }),
  }),
});
