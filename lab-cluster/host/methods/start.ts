// Starts a cluster, which replaces the running one. If a cluster is kept, it continues that one. The answer comes when the start is complete.
import { defineMethod } from './method.ts';
import { params } from './start-options.ts';

export const start = defineMethod({
  name: 'start',
  params,
  run(lab, options) {
    const { kept } = lab.keeper;
    return kept === undefined ? lab.start(options) : lab.start(lab.keeper.continue(kept, options), undefined, kept.state);
  },
});
