// Freezes a process, as SIGSTOP or a long garbage collection does. Unlike a killed process it keeps its memory and its
// ports.
// Simplified: the probes of a paused process's container keep succeeding, so the kubelet does not restart it.
import { defineFault, type Prediction } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { processNamed, processNames, programOf } from '../targets.ts';

export const pause = defineFault({
  name: 'pause',
  title: 'Pause a process',
  summary: 'Freezes a process, like SIGSTOP. It keeps its memory and its connections.',
  target: 'process',
  targets: processNames,
  plan(world, name) {
    const { kernel, switches } = world;
    const process = processNamed(world, name);
    if (process?.up !== true) return `${name} is stopped, so it cannot be paused`;
    return {
      title: `${name} is paused`,
      badge: 'paused',
      repair: `Resume ${name}`,
      action: ['pause', name],
      reverse: ['continue', name],
      processes: [name],
      forecast(): readonly Prediction[] {
        const follows = consequences(world, { stops: [name], isSilent: true });
        const losesLease = follows.some(
          ({ sign, names }) => sign === 'leaderChanged' && names?.[0] === programOf(name),
        );
        return [
          { text: `Timers and messages for ${name} are on hold. Requests to it hang, then time out after up to 45 s.` },
          ...follows,
          ...(losesLease
            ? [
                {
                  text: `When ${name} resumes, it acts as the leader until it reads the Lease. Then it exits and restarts.`,
                },
              ]
            : []),
        ];
      },
      begin(ctx) {
        switches.changeProcess('SIGSTOP', name, ctx);
        return (end) => void switches.changeProcess('SIGCONT', name, end);
      },
      endedUs() {
        const now = processNamed(world, name);
        return now?.isPaused === true ? undefined : (now?.startedUs ?? kernel.nowUs);
      },
    };
  },
});
