// Tests in a live cluster which field the card of a failed step offers to edit.
import { expect, test } from 'vitest';
import { flowOf } from '../../lab-cluster/cluster/observe/observe-flow.ts';
import { ScriptRunner } from '../../lab-cluster/features/computer/script-runner.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { viewOf } from '../dev/cluster-state.ts';
import { faultyFieldOf } from './step-field.ts';

const BIND = 'kubectl create rolebinding reads --role=reader --user=jane';
const RULES =
  '[{apiGroups: [""], resources: [secrets], verbs: [get]}, {apiGroups: [""], resources: [pods], verbs: [get]}]';
const ROLE = `echo '{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: ${RULES}}' | kubectl apply -f -`;
const deployment = (spec: string) =>
  `echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {${spec}}}}}' | kubectl apply -f -`;

test.each([
  ['a missing verb', `${ROLE}; ${BIND}; sleep 2; kubectl get pods --as=jane`, 'roles/default/reader rules.1.verbs'],
  ['a missing Role', `${BIND}; sleep 2; kubectl get pods --as=jane`, 'rolebindings/default/reads roleRef.name'],
  ['no binding', 'kubectl get pods --as=jane', undefined],
  [
    'too large a request',
    deployment('containers: [{name: a, image: nginx, resources: {requests: {cpu: 99}}}]'),
    'deployments/default/web spec.template.spec.containers.0.resources.requests',
  ],
  ['a selector that no node has', deployment('nodeSelector: {a: b}, containers: [{name: a, image: nginx}]'), undefined],
])('%s', (_, script, expected) => {
  const cluster = bootedCluster();
  new ScriptRunner(cluster).run(`${script}\nsleep 10`);
  const { steps } = flowOf(cluster, cluster.actions(1)[0]?.root ?? 0);
  const failed = steps.find(({ isFailed }) => isFailed) ?? expect.fail('no step has failed');
  const place = faultyFieldOf(failed, viewOf(cluster).picture);
  expect(place && `${place.object} ${place.path.join('.')}`).toBe(expected);
});
