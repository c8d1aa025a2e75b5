// `kubelab component`: ends the process of a component, or starts it again.
import type { ComponentArguments } from './arguments.ts';
import { shortFormLines } from './fault.ts';
import { type Asking, call, type Printed } from './questions.ts';

export function* component({ process, isRunning }: ComponentArguments): Asking<Printed> {
  const { isChanged, isSupervised, fault } = yield* call('setComponent', { process, isRunning });
  const next = isSupervised
    ? 'It runs in a container, which the kubelet restarts'
    : `Start it with: kubelab component ${process} start`;
  const changed = isRunning ? `${process} is started.` : `${process} is stopped. ${next}`;
  return {
    lines: [
      isChanged ? changed : `${process} is already ${isRunning ? 'running' : 'stopped'}.`,
      ...shortFormLines(fault),
    ],
    exitCode: 0,
  };
}
