// `running`: a process of the cluster runs.
import { defineCheck } from '../check.ts';

export const running = defineCheck({
  key: 'running',
  read: (reader) => reader.requiredText('running') ?? '',
  test(process, { cluster }) {
    const holds = cluster.parts.kernel.isRunning(process);
    return { holds, text: `${process} ${holds ? 'runs' : 'does not run'}.` };
  },
});
