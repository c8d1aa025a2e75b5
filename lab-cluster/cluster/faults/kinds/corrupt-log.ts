// Damages the middle of a member's write-ahead log. A member reads its log only when it starts, so the fault also
// restarts it.
import { diskCondition, setDiskCondition } from '../../../base/sim/disk.ts';
import { defineFault } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { machineOfMember, memberNames, observeLog } from '../members.ts';
import { crash } from '../targets.ts';

export const corruptLog = defineFault({
  name: 'corrupt-log',
  title: "Corrupt a member's log",
  summary: 'Flips bits in the middle of an etcd log, and restarts that member.',
  target: 'member',
  targets: memberNames,
  plan(world, name) {
    const { kernel } = world;
    const machine = machineOfMember(world, name);
    if (machine === undefined || !kernel.isRunning(name)) return `${name} is stopped. Start it first`;
    return {
      title: `the log of ${name} is corrupt`,
      badge: 'corrupt log',
      repair: `Restore the undamaged log of ${name}`,
      action: ['corrupt the log of', name],
      processes: [name],
      forecast: () => [
        {
          text: `${name} restarts, finds a wrong checksum and exits with "walpb: crc mismatch", again and again.`,
          sign: 'logged',
          names: [name],
        },
        ...consequences(world, { stops: [name] }),
        { text: 'A real log cannot be repaired. An administrator replaces the member, or restores a backup.' },
      ],
      begin(ctx) {
        setDiskCondition(machine, { isCorrupt: true });
        crash(world, name, ctx);
        return () => setDiskCondition(machine, { isCorrupt: false });
      },
      // A member with new files does not use the bad sector.
      endedUs: () => (diskCondition(machine).isCorrupt && kernel.machines.includes(machine) ? undefined : kernel.nowUs),
      observe: (window) => observeLog(world, machine, 'crc mismatch', window),
    };
  },
});
