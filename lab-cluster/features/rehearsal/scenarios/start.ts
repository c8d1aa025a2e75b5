// Every run starts the application. This scenario then watches whether it keeps running.
import { lastingStatuses } from '../../../api/core/pod/readiness.ts';
import type { Workload } from '../../../manifests/application/workload.ts';
import { lateExitOf, watchedContainers } from '../../runner/watch/watched-containers.ts';
import { askApplication, noteSettingsOfCronJobs, reportNewFailures } from '../run/inspect.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import { underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

const MIN_SECONDS = 60;

export const start = defineScenario({
  name: 'start',
  series: 'nodes',
  summary: 'the application is applied, and keeps running',
  play(run) {
    const reportRestarts = restartReporter(run);
    for (let passed = 0; passed < MIN_SECONDS; passed++) {
      run.wait(1);
      reportRestarts();
    }
    for (const _ of run.whileAnythingIsLeft()) reportRestarts();
    reportNewFailures(run);
    noteSettingsOfCronJobs(run);
    for (const pending of run.pending) {
      if (!run.failed.has(run.keyOf(pending.workload)))
        run.report({ type: 'pending', object: pending.workload, pending });
    }
    underTraffic(run, 'none', () => undefined);
    askApplication(run);
  },
});

/** The returned function fails each workload whose containers have restarted since the previous call. */
function restartReporter(run: RehearsalRun): () => void {
  const restartsOf = (workload: Workload): number =>
    run
      .podsOf(workload)
      .flatMap(lastingStatuses)
      .reduce((sum, { restartCount }) => sum + restartCount, 0);
  const counts = new Map(run.workloads.map((workload) => [workload, restartsOf(workload)]));
  return () => {
    for (const [workload, count] of counts) {
      if (restartsOf(workload) <= count) continue;
      counts.set(workload, restartsOf(workload));
      // That exit becomes a question when the run ends.
      if (watchedContainers(run.cluster, [run.keyOf(workload.object)]).some(lateExitOf)) continue;
      counts.delete(workload);
      run.fail(workload.object);
    }
  };
}
