// Tests what "why?" says when a probe or a Service meets a closed port of a placeholder.
import { beforeAll, expect, test } from 'vitest';
import { invariant } from '../../../base/sim/invariant.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { service, startScenario } from '../../../testing/fixtures/request-scenarios.ts';
import { firstEdit } from '../edits/problem-edit.ts';
import { rulingOn } from '../settled/ruling.ts';
import type { Why } from '../why-types.ts';

const DECLARING = 'ports: [{containerPort: 8080}]';
const CONTAINER = ['spec', 'template', 'spec', 'containers', 0];

let cluster: Cluster;
let shell: ScriptRunner;

function deployment(name: string, fields: string): string {
  return workload('Deployment', name, `image: "ghcr.io/acme/orders:3", ${fields}`);
}

beforeAll(() => {
  const manifests = apply(
    deployment('unready', `${DECLARING}, readinessProbe: {httpGet: {port: 9000}}`),
    deployment('killed', `${DECLARING}, livenessProbe: {tcpSocket: {port: 8081}, periodSeconds: 2}`),
    deployment(
      'scripted',
      `${DECLARING}, command: [sh, -c, "exec ./server"], livenessProbe: {httpGet: {port: 9000}, periodSeconds: 2}`,
    ),
    deployment('silent', 'readinessProbe: {httpGet: {port: 9000}}'),
    deployment('guessed', 'readinessProbe: {httpGet: {port: 9000}}, livenessProbe: {grpc: {port: 9000}}'),
    deployment('pets', DECLARING),
    '{apiVersion: v1, kind: Secret, metadata: {name: address}, stringData: {PORT: "47113"}}',
    deployment('private', 'envFrom: [{secretRef: {name: address}}], readinessProbe: {httpGet: {port: 9000}}'),
    deployment('quiet', 'envFrom: [{secretRef: {name: address}}]'),
    service('guessed', 'port: 80, targetPort: 9000'),
    service('pets', 'port: 80, targetPort: 3000'),
  );
  ({ cluster, shell } = startScenario({ setup: `${manifests}\nsleep 120` }));
});

function whyOf(key: string): Why {
  const why = cluster.why(key);
  invariant(why !== undefined, () => `${key} is missing`);
  return why;
}

function editsOf(key: string): unknown {
  const object = cluster.objectAt(key);
  return object && firstEdit(object, whyOf(key), cluster.whySource())?.edits;
}

test.each([
  ['unready', 9000, ['readinessProbe', 'httpGet', 'port']],
  ['killed', 8081, ['livenessProbe', 'tcpSocket', 'port']],
  ['scripted', 9000, ['livenessProbe', 'httpGet', 'port']],
])('the answer for Deployment %s names the probe and the declaration, and offers the edit', (name, port, field) => {
  const key = `deployments/default/${name}`;
  const why = whyOf(key);
  expect(why.text).toMatch(new RegExp(`the probe checks port ${port}, but container \\w+ declares port 8080`));
  expect(why.cause?.disagreement).toMatchObject({
    asking: { object: { name }, path: [...CONTAINER, ...field] },
    declared: { object: { name }, path: [...CONTAINER, 'ports', 0, 'containerPort'] },
  });
  expect(why.isUncertain).toBe(true);
  expect(editsOf(key)).toEqual([{ op: 'set', path: [...CONTAINER, ...field], value: 8080 }]);
});

test('a container that declares no port is asked to declare the probed one', () => {
  const key = 'deployments/default/silent';
  expect(whyOf(key).next).toContain('add containerPort: 9000');
  expect(editsOf(key)).toEqual([{ op: 'set', path: [...CONTAINER, 'ports', 0], value: { containerPort: 9000 } }]);
});

test('no answer names a port that comes from a Secret', () => {
  expect(whyOf('deployments/default/private').text).toContain('a Secret gives container');
  for (const name of ['private', 'quiet'])
    expect(JSON.stringify(whyOf(`deployments/default/${name}`))).not.toContain('47113');
});

test('a container that declares no port passes its probes where its Service sends', () => {
  expect(whyOf('deployments/default/guessed')).toMatchObject({ verdict: 'assumed', isProblem: false });
  expect(shell.run('kubectl get pods -l app=guessed').stdout).toMatch(/1\/1 +Running +0 /);
});

test('the answer for a Service names its targetPort and the declaration, and offers the edit', () => {
  const key = 'services/default/pets';
  expect(whyOf(key).text).toMatch(/it sends to port 3000, but container \w+ declares port 8080/);
  expect(editsOf(key)).toEqual([{ op: 'set', path: ['spec', 'ports', 0, 'targetPort'], value: 8080 }]);
});

test('the list of problems says that such a Service reaches no server', () => {
  expect(shell.run('kubelab why').stdout).toContain('! Service pets reaches no server');
});

test.each(['deployments/default/unready', 'services/default/pets'])('%s is not ruled broken', (key) => {
  const object = cluster.objectAt(key);
  expect(object && rulingOn(object, whyOf(key), cluster.whySource()).state).toBe('uncertain');
});
