// Tests that the causes of Services, autoscalers, CronJobs, waiting pods and refused requests carry the fields that
// decide them.
import { expect, test } from 'vitest';
import { printPath } from '../../api/shared/schema/field-path.ts';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import { whyOf } from './why.ts';

const READY = 'Pod p: labels: {app: web}, spec: {nodeName: n1}, status: {phase: Running, conditions: [Ready True]}';
const AUTOSCALER = 'HorizontalPodAutoscaler h: spec: {maxReplicas: 5, scaleTargetRef: {kind: Deployment, name: web}}';
const REFUSED =
  'facts: refused: {"system:serviceaccount:default:bot": {verb: get, resource: pods, apiGroup: "", namespace: default}}';
const PENDING = 'Pod p: status: {phase: Pending, conditions: [PodScheduled False Unschedulable]}';
const TAINT = '{key: gpu, effect: NoSchedule}';
const TAINTED = `facts: rejected: [{name: n1, reason: taint, facts: [{type: taint, taint: ${TAINT}}]}]`;

test.each([
  [
    `Service s: spec: {selector: {app: web}, ports: [{port: 80, targetPort: 90}]} | ${READY} | facts: ports: {open: [80]}`,
    's spec.ports[0].targetPort is 90',
  ],
  ['Service s: spec: {selector: {app: web}}', 's spec.selector is {"app":"web"}'],
  ['+Service s selector: {app: web} | +ReplicaSet web replicas: 0', 'web spec.replicas is 0'],
  [`${AUTOSCALER} | Deployment web: spec: {replicas: 0}`, 'web spec.replicas is 0'],
  [`${AUTOSCALER}, status: {conditions: [ScalingLimited True TooManyReplicas]}`, 'h spec.maxReplicas is 5'],
  ['CronJob c: spec: {schedule: "@daily", suspend: true}', 'c spec.suspend is true'],
  [
    `ServiceAccount bot | RoleBinding b: roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: bot}] | ${REFUSED}`,
    'b roleRef is {"kind":"Role","name":"r"}',
  ],
  [
    `${PENDING} | Node n1: spec: {taints: [${TAINT}]} | ${TAINTED}`,
    'n1 spec.taints is [{"key":"gpu","effect":"NoSchedule"}]',
  ],
])('for "%s", the evidence says that %s', (line, expected) => {
  const { first, source } = readObjectLine(line);
  const checked = whyOf(source, first).cause?.checked ?? [];
  expect(
    checked.map(({ object, path, value }) => `${object.name} ${printPath(path)} is ${JSON.stringify(value)}`),
  ).toContain(expected);
});
