// Replaces the cluster with that of a link, and isolates the lab. After an error, the cluster is the same as before.
import { readLink } from '../../features/links/link-text.ts';
import { type LinkOutcome, runLink } from '../../features/links/run-link.ts';
import { hostOptionsOf } from '../../index.ts';
import { TimeTravel } from '../time-travel.ts';
import { text } from './checks.ts';
import { isolateLab } from './isolate.ts';
import { defineMethod } from './method.ts';
import { optionsOf } from './open-session-file.ts';

export const openLink = defineMethod({
  name: 'openLink',
  params: { address: text },
  async run(lab, { address }) {
    const link = readLink(address);
    const options = { ...hostOptionsOf(lab.options), ...optionsOf(link) };
    const time = lab.feature(TimeTravel);
    let outcome: LinkOutcome | undefined;
    await isolateLab(lab);
    // A later pause would first catch up with real time, and miss the instant.
    lab.pace.set({ paused: link.instantUs !== undefined });
    await time.travel(async () => {
      const arrival = await time.inSlices(runLink(link, options)).catch((error: unknown) => {
        throw error instanceof TypeError || error instanceof RangeError || error instanceof SyntaxError
          ? new Error(`its history does not run (${error.message})`)
          : error;
      });
      outcome = arrival.outcome;
      return arrival;
    }, undefined);
    // A new timeline resets the view, so its state must arrive before the answer.
    lab.afterChange();
    return outcome as LinkOutcome;
  },
});
