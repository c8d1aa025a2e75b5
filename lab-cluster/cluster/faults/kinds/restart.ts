// Ends a process and starts it again. It shows that components keep no state of their own.
import { defineFault } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { crash, processNamed, processNames, startedAgainUs } from '../targets.ts';
import { containerRestart } from './kill.ts';

export const restart = defineFault({
  name: 'restart',
  title: 'Restart a process',
  summary: 'Stops a process and starts it again. Only its data on disk survives.',
  target: 'process',
  targets: processNames,
  plan(world, name) {
    const process = processNamed(world, name);
    if (process?.up !== true) return `${name} is stopped. Repair the fault that stopped it`;
    return {
      title: `${name} is restarted`,
      badge: 'restarting',
      repair: process.isSupervised ? `Wait until the kubelet restarts ${name}` : `Wait until ${name} has started again`,
      action: ['restart', name],
      processes: [name],
      forecast: () => [
        process.isSupervised
          ? containerRestart(world, process)
          : {
              text: `${name} restarts immediately, and loses its in-memory state.`,
              sign: 'processStarted',
              names: [name],
            },
        ...consequences(world, { stops: [name], isBrief: true }),
      ],
      begin(ctx) {
        crash(world, name, ctx);
        return () => {};
      },
      endedUs: () => startedAgainUs(world, process),
    };
  },
});
