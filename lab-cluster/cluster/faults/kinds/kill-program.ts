// Sends SIGKILL to the first process of a container. The fault is over at once, so there is nothing to repair.
import { restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import { recordChange } from '../../../base/sim/last-changes.ts';
import { killProgram as kill } from '../../../components/node/runtime/program-faults.ts';
import { defineFault } from '../fault.ts';
import { PROGRAM_TARGETS, programAt, runEndedUs, siteOf } from '../programs.ts';

export const killProgram = defineFault({
  name: 'kill-program',
  title: 'Kill a container’s process',
  summary: 'Kills the process of a container. The pod’s restart policy decides what follows.',
  ...PROGRAM_TARGETS,
  plan(world, target) {
    const program = programAt(world, target);
    if (program?.record.state !== 'running') return `${target} is not running`;
    const { pod, spec, record, words, object, concerns } = program;
    const restarts = pod.metadata.deletionTimestamp === undefined && restartsAfter(pod.spec, spec, 137);
    const when = record.attempt === 0 ? 'within seconds' : 'after its back-off';
    return {
      title: `${words} is killed`,
      badge: 'killed',
      repair: 'Wait for the kubelet',
      action: ['kill', object],
      ends: [],
      forecast: () => [
        { text: 'The container ends with exit code 137.', concerns },
        restarts
          ? {
              text: `The kubelet restarts it ${when}, in the same pod.`,
              sign: 'containerRestarted',
              names: [pod.metadata.name],
            }
          : { text: 'The kubelet does not restart it.' },
      ],
      begin(ctx) {
        recordChange(world.kernel, 'sent signal', record.id, ctx.span);
        kill(siteOf(world, program), record, 'Error');
        return () => {};
      },
      endedUs: () => runEndedUs(world, program),
    };
  },
});
