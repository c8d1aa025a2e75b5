// Takes the power from a machine. Only its disk remains.
import { counted } from '../../../base/text/phrases.ts';
import { defineFault } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { podsOn } from '../forecast/nodes.ts';
import { machineNamed, machineNames, namesOf, processesOn } from '../targets.ts';

export const switchOff = defineFault({
  name: 'switch-off',
  title: 'Switch a node off',
  summary: 'Stops all processes and containers on a node at once, like a power failure.',
  target: 'machine',
  targets: machineNames,
  plan(world, name) {
    const { kernel, switches } = world;
    const machine = machineNamed(world, name);
    if (!kernel.isOn(machine)) return `${name} is already switched off`;
    const stops = namesOf(processesOn(world, machine).filter(({ up }) => up));
    return {
      title: `${name} is switched off`,
      badge: 'off',
      repair: `Switch ${name} on`,
      action: ['switch off', `nodes/${name}`],
      reverse: ['switch on', `nodes/${name}`],
      machines: [name],
      ends: stops,
      forecast() {
        const { length } = podsOn(world, [name]);
        const pods =
          length === 0 ? '' : `, with the containers of ${counted(length, 'pod')}. Their Pod objects still say Running`;
        return [
          { text: `All processes on ${name} stop${pods}.`, concerns: [`node/${name}`] },
          ...consequences(world, { stops }),
        ];
      },
      begin(ctx) {
        switches.changeMachine('switchOff', name, ctx);
        return (end) => void switches.changeMachine('switchOn', name, end);
      },
    };
  },
});
