// Drops a share of the packets on a link, at random.
import { listed } from '../../../base/text/phrases.ts';
import { defineFault, type Prediction } from '../fault.ts';
import { joinsMembers, kubeletsUsing, linkOf, linkPlan, PEER, podEnds } from '../links.ts';
import { percentage, shareOf } from '../parameters.ts';
import { machineNames } from '../targets.ts';

/** From this share on, several retransmissions in a row are common. They take longer than the timeouts. */
const SEVERE = 0.6;

export const losePackets = defineFault({
  name: 'lose-packets',
  title: 'Drop packets on a link',
  summary: 'Drops a percentage of the packets between two machines, or between one and all others.',
  target: 'machine',
  targets: machineNames,
  parameters: [PEER, percentage('share', 'of the packets in each direction', 90, ['30%', '10%', '80%'])],
  plan(world, name, values) {
    const link = linkOf(name, values);
    const loss = shareOf(values['share']);
    const percent = (share: number): string => `${Math.round(share * 100)}%`;
    const eitherWay = percent(1 - (1 - loss) ** 2);
    return {
      ...linkPlan(world, link, 'lose packets on', { loss }),
      title: `${link.words} loses ${percent(loss)} of its packets`,
      badge: 'lossy link',
      forecast() {
        const names = kubeletsUsing(world, link);
        const pods = podEnds(world, link);
        const beats =
          loss < SEVERE ? 'Heartbeats still arrive in time' : 'Some requests time out, so a node may become NotReady';
        const all: readonly (Prediction | false)[] = [
          {
            text: `TCP retransmits lost packets, so ${eitherWay} of the affected requests take at least 200 ms longer.`,
          },
          names.length > 0 && { text: `That slows down ${listed(names)}. ${beats}.`, sign: 'slower', names },
          joinsMembers(world, link) && { text: 'Some etcd heartbeats arrive late, so etcd may elect a new leader.' },
          pods !== undefined && {
            text: `Between ${pods}, ${eitherWay} of the connections begin at least 1 s late. A lost DNS query costs 5 s.`,
            concerns: ['traffic'],
          },
        ];
        return all.filter((prediction) => prediction !== false);
      },
    };
  },
});
