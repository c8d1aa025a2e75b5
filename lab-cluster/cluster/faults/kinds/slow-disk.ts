// Makes each flush of a machine's disk slow. etcd flushes before it acknowledges a write, and a runtime for each layer
// of an image.
import { memberName } from '../../wiring/machines.ts';
import { viewEtcd } from '../../observe/observe-etcd.ts';
import { FLUSHES_OF_A_PULL } from '../../../components/node/runtime/image-service.ts';
import { diskCondition, setDiskCondition } from '../../../base/sim/disk.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { defineFault, type Prediction, type World } from '../fault.ts';
import { Reach } from '../forecast/reach.ts';
import { machineOfMember } from '../members.ts';
import { duration, millisOf } from '../parameters.ts';
import { machineNamed, machineNames } from '../targets.ts';

export const slowDisk = defineFault({
  name: 'slow-disk',
  title: 'Slow down a disk',
  summary: 'Delays every disk flush on a node. etcd and image pulls wait for flushes.',
  target: 'machine',
  targets: machineNames,
  parameters: [duration('delay', 'of each flush', ['50ms', '3s'], ['200ms', '1s'])],
  plan(world, name, { delay }) {
    const machine = machineNamed(world, name);
    const { etcd, nodes } = world.machines;
    const delayMs = millisOf(delay);
    const pull = {
      text: `Each image pull takes ${(delayMs * FLUSHES_OF_A_PULL) / 1000} s longer there. Running containers are not affected.`,
    };
    return {
      title: `the disk on ${name} has ${delay} of extra latency`,
      badge: 'slow disk',
      repair: `Restore disk speed on ${name}`,
      action: ['slow down the disk of', `nodes/${name}`],
      machines: [name],
      forecast: () => [
        { text: `Each flush on ${name} takes ${delayMs} ms longer.` },
        ...(etcd.includes(machine) ? [writes(world, machine)] : []),
        ...(nodes.includes(machine) ? [pull] : []),
      ],
      begin() {
        setDiskCondition(machine, { syncDelayUs: delayMs * 1000 });
        return () => setDiskCondition(machine, { syncDelayUs: 0 });
      },
    };
  },
});

function writes(world: World, machine: Machine): Prediction {
  const { quorum } = viewEtcd(world);
  const member = memberName(machine);
  const isFast = (name: string): boolean =>
    name !== member && diskCondition(machineOfMember(world, name) ?? machine).syncDelayUs === 0;
  // A leader sends its entries before it has flushed them, so the others can commit without it, too.
  if (new Reach(world).quorum.filter(isFast).length >= quorum)
    return {
      text: `${member} falls behind. The other members are a majority, so only the clients of ${member} wait longer.`,
    };
  return { text: `Writes wait for these flushes, because etcd needs ${member} for a majority.`, sign: 'slower' };
}
