// Measures `kubelab why` of a namespace in which every tenth workload is broken. It prints the CPU seconds as JSON.
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { cpuSeconds } from './measure.ts';

const ROUNDS = 9;
/** Longer than the cluster keeps its verdicts, so that each round judges again. */
const PAUSE_US = 20_000_000;

function measure(workloads: number): { readonly seconds: number; readonly problems: number; readonly assumed: number } {
  const manifests = Array.from({ length: workloads }, (_, index) => [
    flowWorkload(`app-${index}`, { image: index % 10 === 0 ? 'postgres:16' : 'nginx:1.27' }),
    flowService(`app-${index}`, `app-${index}`, `ports: [{ port: ${index % 10 === 0 ? 5432 : 80} }]`),
  ]);
  const cluster = bootedCluster({ workers: 4 });
  new ScriptRunner(cluster, { files: { 'app.yaml': manifests.flat().join('\n---\n') } }).run(
    'kubectl apply -f app.yaml; sleep 180',
  );
  const rounds = Array.from({ length: ROUNDS }, () => {
    cluster.runUntil(cluster.nowUs + PAUSE_US);
    const start = cpuSeconds();
    const { problems = [], assumed = [] } = cluster.problemReport('default') ?? {};
    return { seconds: cpuSeconds() - start, problems: problems.length, assumed: assumed.length };
  });
  return rounds.toSorted((a, b) => a.seconds - b.seconds)[Math.floor(ROUNDS / 2)] as (typeof rounds)[number];
}

// The large cluster comes first, so that the compiler's warm-up doesn't count for the small one.
const large = measure(200);
console.log(JSON.stringify({ large, small: measure(20) }));
