// Crashes a member in the middle of a write, so that its write-ahead log ends with half a record.
import { diskCondition, setDiskCondition } from '../../../base/sim/disk.ts';
import { defineFault } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { machineOfMember, memberNames, observeLog } from '../members.ts';
import { crash, processNamed } from '../targets.ts';

export const tearLog = defineFault({
  name: 'tear-log',
  title: "Tear a member's log",
  summary: 'Crashes an etcd member in the middle of a write to its log.',
  target: 'member',
  targets: memberNames,
  plan(world, name) {
    const { kernel } = world;
    const machine = machineOfMember(world, name);
    if (machine === undefined || !kernel.isRunning(name)) return `${name} is stopped. Start it first`;
    return {
      title: `the log of ${name} is torn`,
      badge: 'torn log',
      repair: `Wait until ${name} has repaired its log`,
      action: ['tear the log of', name],
      processes: [name],
      forecast: () => [
        {
          text: `${name} restarts and discards the incomplete record. It had not acknowledged that write.`,
          sign: 'logged',
          names: [name],
        },
        ...consequences(world, { stops: [name], isBrief: true }),
      ],
      begin(ctx) {
        setDiskCondition(machine, { tearsAtCrash: true });
        crash(world, name, ctx);
        return () => setDiskCondition(machine, { tearsAtCrash: false });
      },
      endedUs: () =>
        diskCondition(machine).tearsAtCrash ? undefined : (processNamed(world, name)?.startedUs ?? kernel.nowUs),
      observe: (window) => observeLog(world, machine, 'repaired WAL', window),
    };
  },
});
