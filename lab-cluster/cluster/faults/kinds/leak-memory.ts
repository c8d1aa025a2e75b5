// Lets the program of a container leak memory. The leak is in the program, so each new run of the container has it too.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import { restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { recordChange } from '../../../base/sim/last-changes.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { leak, memoryRoom } from '../../../components/node/runtime/program-faults.ts';
import { defineFault, type Prediction } from '../fault.ts';
import { duration, millisOf } from '../parameters.ts';
import { PROGRAM_TARGETS, programAt, siteOf, type TargetProgram } from '../programs.ts';

const STEPS = 40;

export const leakMemory = defineFault({
  name: 'leak-memory',
  title: 'Make a container leak memory',
  summary: 'The memory of a container grows steadily, also after each restart.',
  ...PROGRAM_TARGETS,
  parameters: [duration('within', 'the time until it reaches its limit', ['5s', '1h'], ['20s', '2m'])],
  plan(world, target, { within }) {
    const program = programAt(world, target);
    if (program === undefined || isPodTerminal(program.pod)) return `${target} is not running`;
    const { kernel, store } = world;
    const { machine, record, words, object } = program;
    const { usedBytes, limitBytes } = memoryRoom(machine, record);
    const stepBytes = Math.max(1, Math.ceil((limitBytes - usedBytes + (record.leakedBytes ?? 0)) / STEPS));
    const stepUs = (millisOf(within) * 1000) / STEPS;
    const running = (): TargetProgram | undefined => {
      const now = programAt(world, target);
      return now?.record.state === 'running' && (now.record.endsAtUs ?? Infinity) > kernel.nowUs ? now : undefined;
    };
    let endedUs: Micros | undefined;
    return {
      title: `${words} leaks memory`,
      badge: 'leaking',
      repair: 'Stop the leak',
      action: ['break', object],
      reverse: ['repair', object],
      forecast: () => forecast(program, millisOf(within) / 1000),
      begin(ctx) {
        recordChange(kernel, 'sent signal', record.id, ctx.span);
        const step = (): void => {
          const pod = store.objectAt(object) as Pod | undefined;
          if (pod?.metadata.uid !== record.podUid || isPodTerminal(pod)) return void (endedUs = kernel.nowUs);
          const now = running();
          if (now !== undefined) leak(siteOf(world, now), now.record, stepBytes);
          timer = kernel.after(stepUs, step, true);
        };
        let timer = kernel.after(stepUs, step, true);
        return () => {
          timer.cancel();
          recordChange(kernel, 'sent signal', record.id, undefined);
          const now = running();
          if (now?.record.leakedBytes) leak(siteOf(world, now), now.record, -now.record.leakedBytes);
        };
      },
      endedUs: () => endedUs,
    };
  },
});

function forecast({ pod, spec, record, concerns }: TargetProgram, afterS: number): readonly Prediction[] {
  const growth = { text: 'Its memory grows steadily. kubectl top shows that.', concerns };
  if (record.config.memoryLimitBytes === undefined)
    return [
      growth,
      { text: `It has no limit, so it fills its node within ${afterS} s. Then it is evicted or killed.`, afterS },
    ];
  const kill = { text: `After about ${afterS} s it reaches its limit, and the kernel kills it: OOMKilled.`, afterS };
  if (!restartsAfter(pod.spec, spec, 137)) return [growth, kill];
  return [
    growth,
    kill,
    {
      text: 'The kubelet restarts it, and it leaks again.',
      sign: 'containerRestarted',
      names: [pod.metadata.name],
      afterS,
    },
  ];
}
