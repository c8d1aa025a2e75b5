// Starts a cluster, which replaces the running one. If a cluster is kept, it continues that one. The answer comes when
// the start is complete.
import { Keeper } from '../keeper.ts';
import { TimeTravel } from '../time-travel.ts';
import { Undo } from '../undo.ts';
import { flag, optional } from './checks.ts';
import { defineMethod } from './method.ts';
import { params } from './start-options.ts';

export const start = defineMethod({
  name: 'start',
  params: {
    ...params,
    /** A kept cluster continues as if it had never stopped, if its history replays exactly and quickly. */
    withHistory: optional(flag),
  },
  run(lab, { withHistory, ...wanted }) {
    const { kept } = lab.feature(Keeper);
    if (kept === undefined) return lab.start(wanted);
    const options = lab.feature(Keeper).continue(kept, wanted);
    if (withHistory !== true) return lab.start(options, undefined, kept.state);
    const replay = () => lab.feature(Undo).keepingRedo(() => lab.feature(TimeTravel).replayKept(kept));
    return lab.startOrReplace(options, kept.state, replay);
  },
});
