// Watches a collection by its REST path. The worker sends `watch` events with the returned id, first for the objects that exist.
import { WatchFeed } from '../watch-feed.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const watch = defineMethod({
  name: 'watch',
  params: { path: text },
  run: (lab, { path }) => ({ watch: lab.feature(WatchFeed).open(lab.cluster, path) }),
});
