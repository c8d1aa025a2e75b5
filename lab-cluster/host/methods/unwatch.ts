// Ends a watch by its id.
import { WatchFeed } from '../watch-feed.ts';
import { whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const unwatch = defineMethod({
  name: 'unwatch',
  params: { watch: whole },
  run(lab, { watch }) {
    lab.feature(WatchFeed).close(watch);
    return null;
  },
});
