// `running`: a process of the cluster runs.
import { defineCheck } from '../check.ts';

export const running = defineCheck({
  key: 'running',
  read: (reader) => reader.requiredText('running') ?? '',
  test(process, { cluster }) {
    // The members of etcd have numbers.
    const holds = [process, `${process}-0`].some((name) => cluster.parts.kernel.isRunning(name));
    return { holds, text: `${process} ${holds ? 'runs' : 'does not run'}.` };
  },
});
