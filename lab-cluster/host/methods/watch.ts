// Watches a collection by its REST path. The worker sends `watch` events with the caller's id, first for the objects
// that exist.
import { WatchFeed } from '../watch-feed.ts';
import { text, whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const watch = defineMethod({
  name: 'watch',
  params: { watch: whole, path: text },
  run(lab, { watch: id, path }) {
    lab.feature(WatchFeed).open(lab.cluster, id, path);
    return null;
  },
});
