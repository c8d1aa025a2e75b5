// Starts a process that has ended.
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const restart = defineMethod({
  name: 'restart',
  params: { process: text },
  run(lab, { process }) {
    const known = lab.cluster.parts.kernel.processes().find(({ name, up }) => name === process && !up);
    if (known?.isSupervised === true)
      throw new Error(`${process} is in a container, which the kubelet restarts after a while`);
    if (!lab.applyFault({ type: 'restart', process })) throw new Error(`no stopped process is named ${process}`);
    return lab.state();
  },
});
