// Tests which neighbours of a file a rehearsal takes.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { configMapText, deploymentText, serviceText } from '../test/manifests.ts';
import { applicationParts } from './workspace-preview.ts';
import { WorkspaceWarnings } from './workspace-warnings.ts';

function partsOf(anchor: string, files: Readonly<Record<string, string>>): readonly string[] {
  const workspace = new WorkspaceWarnings(() => 'manifest');
  workspace.configure({ namespace: 'default', ignored: [], images: [], objects: '[]' });
  workspace.index(Object.entries(files).map(([name, text]) => ({ file: `file:///app/${name}`, text })));
  return applicationParts(`file:///app/${anchor}`, workspace.state ?? expect.fail()).map((uri) =>
    uri.replace('file:///app/', ''),
  );
}

const usesPaint = '          envFrom: [{ configMapRef: { name: paint } }]\n';
const calls = (host: string): string => `          env: [{ name: BACKEND_URL, value: "http://${host}" }]\n`;
const web = deploymentText('web', 2, 'nginx', usesPaint + calls('api'));
const object = (type: string, kind: string, spec: string): string =>
  `{ apiVersion: ${type}, kind: ${kind}, metadata: { name: a }, spec: ${spec} }`;

test('takes what a workload uses and what acts on it, but neither its callers nor its other versions', () => {
  const related = {
    admission: object(
      'admissionregistration.k8s.io/v1',
      'ValidatingAdmissionPolicyBinding',
      '{ policyName: a, validationActions: [Deny] }',
    ),
    api: deploymentText('api', 1),
    'api-service': serviceText('api', 'ClusterIP', undefined, 'api'),
    budget: object('policy/v1', 'PodDisruptionBudget', '{ minAvailable: 1, selector: { matchLabels: { app: web } } }'),
    ingress: object(
      'networking.k8s.io/v1',
      'Ingress',
      '{ defaultBackend: { service: { name: web, port: { number: 80 } } } }',
    ),
    paint: configMapText('paint'),
    policy: object('networking.k8s.io/v1', 'NetworkPolicy', '{ podSelector: { matchLabels: { app: web } } }'),
    quota: object('v1', 'ResourceQuota', '{ hard: { pods: 9 } }'),
    scaler: object(
      'autoscaling/v2',
      'HorizontalPodAutoscaler',
      '{ maxReplicas: 3, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web } }',
    ),
    service: serviceText('web', 'ClusterIP'),
    web,
  };
  const others = {
    old: web,
    caller: deploymentText('caller', 1, 'nginx', usesPaint + calls('web')),
    unused: configMapText('unused'),
  };
  expect(partsOf('web', { ...related, ...others })).toEqual(Object.keys(related));
});

test.each([
  ['has a typo in its selector', serviceText('web', 'ClusterIP', undefined, 'wbe')],
  ['is invalid', serviceText('web', 'ClusterIP').replace('ClusterIP', 'Cluster')],
])('takes a Service that %s', (_, service) => {
  expect(partsOf('web', { web, service })).toEqual(['service', 'web']);
});

test.each(['first-app.yaml', 'my-app.yaml'])('takes the sample %s without the other samples', (sample) => {
  const names = readdirSync('walkthroughs/samples').filter((name) => name.endsWith('.yaml'));
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(`walkthroughs/samples/${name}`, 'utf8')]));
  expect(partsOf(sample, files)).toEqual([sample]);
});
