// Delays every packet on a link.
import { listed } from '../../../base/text/phrases.ts';
import { defineFault, type Prediction } from '../fault.ts';
import { joinsMembers, kubeletsUsing, linkOf, linkPlan, PEER, podEnds } from '../links.ts';
import { duration, millisOf } from '../parameters.ts';
import { machineNames } from '../targets.ts';

/** The election timeout of etcd is 1 s, and a vote needs a round trip. */
const UNSTABLE_MS = 500;

export const slowLink = defineFault({
  name: 'slow-link',
  title: 'Slow down a link',
  summary: 'Delays all packets between two machines, or between one and all others.',
  target: 'machine',
  targets: machineNames,
  parameters: [PEER, duration('delay', 'in each direction', ['20ms', '5s'], ['200ms', '1s', '5s'])],
  plan(world, name, values) {
    const link = linkOf(name, values);
    const delayMs = millisOf(values['delay']);
    return {
      ...linkPlan(world, link, 'slow down', { delayUs: delayMs * 1000 }),
      title: `${link.peer === undefined ? name : link.words} has ${values['delay']} of extra latency`,
      badge: 'slow link',
      forecast() {
        const names = kubeletsUsing(world, link);
        const pods = podEnds(world, link);
        const election =
          delayMs < UNSTABLE_MS ? 'It keeps its leader.' : 'Its members miss heartbeats, so it may lose its leader.';
        const all: readonly (Prediction | false)[] = [
          { text: `Each affected request takes ${2 * delayMs} ms longer.` },
          names.length > 0 && {
            text: `That slows down ${listed(names)}. Heartbeats still arrive in time.`,
            sign: 'slower',
            names,
          },
          joinsMembers(world, link) && {
            text: `A write in etcd is slower if its majority needs this link. ${election}`,
          },
          pods !== undefined && { text: `It also delays the traffic between ${pods}.` },
        ];
        return all.filter((prediction) => prediction !== false);
      },
    };
  },
});
