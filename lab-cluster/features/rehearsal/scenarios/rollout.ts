// Replaces the pods of all workloads at once, as `kubectl rollout restart` does.
import { nodesWithDisks, onOtherNodes } from '../run/placement.ts';
import { underTraffic } from '../run/traffic.ts';
import { replacesPods } from '../run/workloads.ts';
import { defineScenario } from './scenario.ts';

export const rollout = defineScenario({
  name: 'rollout',
  series: 'pods',
  summary: 'each workload replaces its pods',
  play(run) {
    const rolling = run.workloads.filter(replacesPods);
    for (const { object } of run.workloads.filter((workload) => !replacesPods(workload)))
      run.assumptions.add(
        `${object.kind} ${object.metadata.name} does not replace its pods by itself, so it had no rollout.`,
      );
    if (rolling.length === 0) return 'skipped';
    const metadata = {
      annotations: { 'kubectl.kubernetes.io/restartedAt': new Date(run.cluster.dateMs).toISOString() },
    };
    return underTraffic(run, 'update', () =>
      onOtherNodes(run, nodesWithDisks(run), () => {
        for (const { object } of rolling) run.patch(object, { spec: { template: { metadata } } });
      }),
    );
  },
});
