// Times a What if of a rollout that follows some minutes with 10 requests a second. It prints JSON, and also runs in an
// older checkout.
import { whatIfs } from '../../features/what-if/what-if.ts';
import { WEB_BOX, webManifest, WhatIfLab } from '../fixtures/what-if-lab.ts';

const [minutes = '10', lastStage = 'checking', type = 'ClusterIP'] = process.argv.slice(2);
const lab = new WhatIfLab({ workers: 3, addons: true }, { 'web.yaml': webManifest() });
lab.run(`kubectl apply -f web.yaml; kubectl expose deploy web --type=${type}; sleep 20; kubelab traffic start service/web --rate 10
  sleep ${Number(minutes) * 60}; kubectl set image deploy/web web=nginx:1.28; sleep 20`);

const cpuMs = (): number => Object.values(process.cpuUsage()).reduce((sum, us) => sum + us / 1000, 0);
const startMs = cpuMs();
const experiment = whatIfs.begin(lab.cluster, lab.options, { address: WEB_BOX, field: 'preStop', value: '5 s' });
if (typeof experiment === 'string' || !('steps' in experiment)) throw new Error(JSON.stringify(experiment));
const stageMs: Record<string, number> = {};
let longestStepMs = 0;
while (experiment.state.stage !== lastStage) {
  const stepMs = performance.now();
  if (experiment.state.stage === 'refused') throw new Error(experiment.state.reason);
  experiment.steps.next();
  longestStepMs = Math.max(longestStepMs, performance.now() - stepMs);
  stageMs[experiment.state.stage] ??= cpuMs() - startMs;
}
process.stdout.write(JSON.stringify({ shownMs: stageMs['checking'], doneMs: stageMs['done'], longestStepMs }));
