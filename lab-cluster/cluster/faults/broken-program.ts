// The plan of the faults after which a program still runs, but does not serve. They end with its container.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Probe } from '../../api/core/pod/spec/container.ts';
import { restartsAfter } from '../../api/core/pod/spec/restart-rules.ts';
import { recordChange } from '../../base/sim/last-changes.ts';
import { counted } from '../../base/text/phrases.ts';
import { setProgramFault } from '../../components/node/runtime/program-faults.ts';
import type { Plan, Prediction, World } from './fault.ts';
import { programAt, runEndedUs, type TargetProgram } from './programs.ts';

type Fault = 'hang' | 'fail';

const EFFECTS = {
  hang: 'The program answers no request, and ignores SIGTERM. Its ports stay open.',
  fail: 'The program answers HTTP requests with status 500, and closes other connections. Its ports stay open.',
};

export function planBrokenProgram(world: World, target: string, fault: Fault): Plan | string {
  const program = programAt(world, target);
  if (program?.record.state !== 'running') return `${target} is not running`;
  const { machine, record, words, object, concerns } = program;
  if (record.fault !== undefined) return `${words} already ${record.fault}s`;
  if (record.endsAtUs !== undefined) return `${words} is about to end`;
  return {
    title: `${words} ${fault}s`,
    badge: fault === 'hang' ? 'hanging' : 'failing',
    repair: `Let ${record.name} work again`,
    action: ['break', object],
    reverse: ['repair', object],
    forecast: () => [
      { text: EFFECTS[fault], concerns: [...concerns, `${fault}/${record.podUid}/${record.name}`] },
      probeForecast(program, 'readiness', fault),
      probeForecast(program, 'liveness', fault),
    ],
    begin(ctx) {
      recordChange(world.kernel, 'new input', record.podUid, ctx.span);
      setProgramFault(machine, record.id, fault);
      return (end) => {
        recordChange(world.kernel, 'new input', record.podUid, end.span);
        setProgramFault(machine, record.id, undefined);
      };
    },
    endedUs: () => runEndedUs(world, program),
  };
}

function probeForecast({ pod, spec }: TargetProgram, name: 'readiness' | 'liveness', fault: Fault): Prediction {
  const probe: Probe | undefined = spec[`${name}Probe`];
  const otherwise = name === 'readiness' ? 'Services keep sending requests to it' : 'nothing restarts it';
  if (probe === undefined) return { text: `It has no ${name} probe, so ${otherwise}.` };
  if (probe.tcpSocket !== undefined)
    return { text: `Its ${name} probe only opens a connection, so it passes, and ${otherwise}.` };
  if (probe.exec !== undefined && fault === 'hang')
    return { text: `Its ${name} probe fails only if its command needs the program.` };
  const after = `After ${counted(probe.failureThreshold ?? 3, `failed ${name} probe`)}`;
  const names = [pod.metadata.name];
  if (name === 'readiness')
    return { text: `${after}, Services skip the pod.`, ...(isPodReady(pod) && { sign: 'podNotReady', names }) };
  if (!restartsAfter(pod.spec, spec, 137)) return { text: `${after}, the kubelet stops the container.` };
  return {
    text: `${after}, the kubelet restarts the container. That ends the fault.`,
    sign: 'containerRestarted',
    names,
  };
}
