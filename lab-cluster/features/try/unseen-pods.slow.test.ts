// Tries Services whose pods come from an operator, or from a template that another tool renders.
import { expect, test } from 'vitest';
import {
  flowManifest as manifest,
  flowService,
  flowWorkload as workload,
} from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

const OPEN = 'type: NodePort, ports: [{ port: 80 }]';

test.each([
  ['main', 'passed'],
  ['other', 'failed'],
])('beside the Alertmanager main, a Service for the pods of %s has %s', async (name, outcome) => {
  const service = manifest('Service', 'alerts', `spec: { selector: { alertmanager: ${name} }, ${OPEN} }`);
  const custom = manifest('monitoring.coreos.com/v1 Alertmanager', 'main', 'spec: {}');
  expect((await triedFiles({ 'app.yaml': [workload('web'), service, custom] })).outcome).toBe(outcome);
});

test.each([
  ['load.yml.j2', 'load', 'not-judged'],
  ['load.yml.j2', 'wbe', 'failed'],
  ['examples/load.yml.j2', 'load', 'failed'],
])('with a Deployment in %s, a Service for app=%s has %s', async (path, app, outcome) => {
  const report = await triedFiles({
    'app.yaml': [workload('web'), flowService('entry', app, OPEN)],
    [path]: [workload('load', { image: '{{ image }}' })],
  });
  expect([report.outcome, report.leftOut.join().includes(path)]).toEqual([outcome, !path.startsWith('examples')]);
});
