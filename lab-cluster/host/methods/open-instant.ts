// Replaces the cluster with that of a rehearsal, paused at the instant at which a finding first shows.
import { justLostWalk, walkBegunAt } from '../../cluster/observe/observe-request.ts';
import { type FailingInstant, hostOptionsOf, inputIn } from '../../index.ts';
import { ComputerCaller } from '../computer-caller.ts';
import { TimeTravel } from '../time-travel.ts';
import { amount, check, isMap, optional } from './checks.ts';
import { defineMethod } from './method.ts';

export const openInstant = defineMethod({
  name: 'openInstant',
  params: {
    options: check<FailingInstant['options']>('a map', isMap),
    inputs: check<FailingInstant['inputs']>('a list', Array.isArray),
    timeUs: amount,
    /** When the user's request began that the answer should have. */
    requestUs: optional(amount),
    /** When that request ended, since several can begin at once. */
    requestEndUs: optional(amount),
  },
  async run(lab, { options, inputs, timeUs, requestUs, requestEndUs }) {
    const time = lab.feature(TimeTravel);
    // A later pause would first catch up with real time, and miss the instant.
    lab.pace.set({ paused: true });
    await time.travel(async () => {
      // Its keys follow from its seed, so they are no secret.
      const arrival = await time.replay(
        { ...hostOptionsOf(lab.options), ...options, hasSharedKeys: true },
        inputs.map(inputIn),
        {
          timeUs,
        },
      );
      lab.feature(ComputerCaller).limitTo([]);
      return arrival;
    }, undefined);
    // A new timeline resets the view, so its state must arrive before the answer.
    lab.afterChange();
    return {
      lost: requestUs === undefined ? justLostWalk(lab.cluster) : walkBegunAt(lab.cluster, requestUs, requestEndUs),
    };
  },
});
