// Cuts the link between two machines, or all links of one, in one direction or in both.
import { defineFault } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { linkOf, linkPlan, PEER, podEnds } from '../links.ts';
import { choice } from '../parameters.ts';
import { machineNames } from '../targets.ts';

export const cutLink = defineFault({
  name: 'cut-link',
  title: 'Cut a link',
  summary: 'Drops all packets between two machines, or between one and all others.',
  target: 'machine',
  targets: machineNames,
  parameters: [PEER, choice('direction', 'the direction to drop, as seen from the target', ['both', 'out', 'in'])],
  plan(world, name, values) {
    const link = linkOf(name, values);
    const cuts = values['direction'] as 'both' | 'out' | 'in';
    const way = cuts === 'both' ? '' : ` for packets ${cuts === 'out' ? 'from' : 'to'} ${name}`;
    return {
      ...linkPlan(world, link, 'cut', { cuts }),
      title: `${link.words} is cut${way}`,
      badge: 'link cut',
      forecast() {
        const pods = podEnds(world, link);
        return [
          {
            text: `Affected requests time out.${cuts === 'both' ? '' : ' The other direction works for another 45 s, until its connections close.'}`,
          },
          ...(pods === undefined
            ? []
            : [{ text: `Connections between ${pods} hang.`, concerns: ['traffic' as const] }]),
          ...consequences(world, { separates: link.joins }),
        ];
      },
    };
  },
});
