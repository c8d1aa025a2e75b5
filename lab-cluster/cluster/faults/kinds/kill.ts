// Ends a process. All its memory is lost.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ProcessState } from '../../../base/sim/kernel.ts';
import { defineFault, type Prediction, type World } from '../fault.ts';
import { consequences } from '../forecast/consequences.ts';
import { choice } from '../parameters.ts';
import { processNamed, processNames, programOf, startedAgainUs } from '../targets.ts';

export const kill = defineFault({
  name: 'kill',
  title: 'Kill a process',
  summary: 'Kills a process. It stays down, unless it runs in a container that the kubelet restarts.',
  target: 'process',
  targets: processNames,
  parameters: [choice('signal', 'with SIGTERM, the process can finish its work first', ['SIGKILL', 'SIGTERM'])],
  plan(world, name, { signal }) {
    const process = processNamed(world, name);
    if (process?.up !== true) return `${name} is already stopped`;
    const { switches } = world;
    const { isSupervised } = process;
    return {
      title: `${name} is killed`,
      badge: 'killed',
      repair: isSupervised
        ? `Wait until the kubelet restarts ${name}`
        : `Restart ${name.replace(/^kubelet\//, 'the kubelet on ')}`,
      action: ['kill', name],
      reverse: ['restart', name],
      processes: [name],
      ends: isSupervised ? [] : [name],
      forecast: () => [
        isSupervised
          ? containerRestart(world, process)
          : { text: `${name} exits, and stays down until you repair the fault.` },
        ...consequences(world, { stops: [name], isBrief: isSupervised }),
      ],
      begin(ctx) {
        switches.changeProcess(signal === 'SIGTERM' ? 'SIGTERM' : 'SIGKILL', name, ctx);
        return (end) => void switches.changeProcess('restart', name, end);
      },
      endedUs: () => startedAgainUs(world, process),
    };
  },
});

/** The kubelet restarts a container at once the first time. Then it waits 10 s, and twice as long each further time. */
export function containerRestart({ store }: World, { name, machine }: ProcessState): Prediction {
  const isIts = ({ metadata, spec }: Pod): boolean =>
    spec.nodeName === machine.name &&
    (name.endsWith(`/${metadata.name}`) || metadata.name.startsWith(`${programOf(name)}-`));
  const restarts = store.listAt<Pod>('pods').find(isIts)?.status.containerStatuses?.[0]?.restartCount ?? 0;
  const when = restarts === 0 ? 'within seconds' : `after a back-off of up to ${Math.min(300, 5 * 2 ** restarts)} s`;
  return {
    text: `${name} exits with its container. The kubelet restarts it ${when}.`,
    sign: 'processStarted',
    names: [name],
  };
}
