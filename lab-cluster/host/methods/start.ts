// Starts a cluster, which replaces the running one. If a cluster is kept, it continues that one. The answer comes when
// the start is complete.
import { Keeper } from '../keeper.ts';
import { defineMethod } from './method.ts';
import { params } from './start-options.ts';

export const start = defineMethod({
  name: 'start',
  params,
  run(lab, options) {
    const { kept } = lab.feature(Keeper);
    return kept === undefined
      ? lab.start(options)
      : lab.start(lab.feature(Keeper).continue(kept, options), undefined, kept.state);
  },
});
