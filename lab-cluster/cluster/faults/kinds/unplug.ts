// Takes a machine off the network. Its processes and containers keep running.
import { defineFault } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { machineNamed, machineNames } from '../targets.ts';

export const unplug = defineFault({
  name: 'unplug',
  title: 'Unplug a node',
  summary: 'Takes a node off the network, while its processes and containers keep running.',
  target: 'machine',
  targets: machineNames,
  plan(world, name) {
    const { kernel, switches } = world;
    const machine = machineNamed(world, name);
    if (!kernel.isPlugged(machine)) return `${name} is already unplugged`;
    return {
      title: `${name} is unplugged`,
      badge: 'unplugged',
      repair: `Plug ${name} in`,
      action: ['unplug', `nodes/${name}`],
      reverse: ['plug in', `nodes/${name}`],
      machines: [name],
      forecast: () => [
        { text: `Everything on ${name} keeps running, but no packets get in or out.`, concerns: [`node/${name}`] },
        ...consequences(world, { separates: (a, b) => a === machine || b === machine }),
      ],
      begin(ctx) {
        switches.changeMachine('unplug', name, ctx);
        return (end) => void switches.changeMachine('plugIn', name, end);
      },
    };
  },
});
