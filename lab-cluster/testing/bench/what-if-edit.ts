// Times the What if of a new image for one application, beside unrelated ones. It prints JSON, and also runs in an
// older checkout. The argument is the number of applications.
import { whatIfs } from '../../features/what-if/what-if.ts';
import { WhatIfLab } from '../fixtures/what-if-lab.ts';
import { cpuSeconds } from './measure.ts';

const application = (name: string, image = 'nginx:1.27'): string => `apiVersion: v1
kind: ConfigMap
metadata: {name: ${name}}
data: {MODE: fast}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: 2
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: web, image: "${image}", ports: [{containerPort: 80}], envFrom: [{configMapRef: {name: ${name}}}]}]
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]}
`;

const all = Array.from({ length: Number(process.argv[2]) }, (_, index) => application(`app-${index}`));
const lab = new WhatIfLab({ workers: 3, addons: true }, { 'all.yaml': all.join('---\n') });
lab.run('kubectl apply -f all.yaml; sleep 120');

const files = [{ name: 'edit.yaml', text: application('app-0', 'nginx:1.28') }];
const startS = cpuSeconds();
let stepMs = performance.now();
const experiment = whatIfs.begin(lab.cluster, lab.options, { files, namespace: 'default' });
if ('reason' in experiment) throw new Error(experiment.reason);
let verdictS: number | undefined;
let longestStepMs = 0;
while (experiment.state.stage !== 'done') {
  if (experiment.state.stage === 'refused') throw new Error(experiment.state.reason);
  await experiment.steps.next().value;
  longestStepMs = Math.max(longestStepMs, performance.now() - stepMs);
  stepMs = performance.now();
  if (['confirming', 'done'].includes(experiment.state.stage)) verdictS ??= cpuSeconds() - startS;
}
const { result } = experiment.state.comparison;
console.log(JSON.stringify({ result, verdictS, doneS: cpuSeconds() - startS, longestStepMs }));
