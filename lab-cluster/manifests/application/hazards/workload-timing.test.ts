// Tests the warnings about schedules, peers that wait for each other, outdated node labels and the variables of
// Services.
import { expect, test } from 'vitest';
import { deployment, hazardsIn, manifest, OWN_IMAGE, sentencesIn, service } from './testing.ts';

const cronJob = (schedule: string): string =>
  manifest(
    'batch/v1',
    'CronJob',
    'sync',
    `spec: {schedule: "${schedule}", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, ${OWN_IMAGE}}]}}}}}`,
  );

test.each([
  ['* */3 * * *', '60 Jobs start in each chosen hour. Write "0 */3 * * *" for one run'],
  ['*/1 2 * * *', '60 Jobs start in each chosen hour. Write "0 2 * * *" for one run'],
  ['* * * * sun', '1440 Jobs start on each chosen day. Write "0 0 * * sun" for one run'],
  ['*/90 * * * *', 'repeats every hour and not every 90 minutes'],
  ['0 */36 * * *', 'repeats every day and not every 36 hours'],
  ['0 4 1-7 * 1', 'a Job starts when either of them matches'],
  ['0 4 8-14,22-28 * mon,fri', 'a Job starts when either of them matches'],
])('the schedule %s runs more often than it reads', (schedule, words) => {
  expect(sentencesIn([cronJob(schedule)])).toEqual([expect.stringContaining(words)]);
});

test('the quick fix of a schedule removes its warning', () => {
  expect(hazardsIn([cronJob('* */3 * * *')])).toEqual(['schedule-too-frequent may-fail schedule fixed']);
});

test.each([
  '* * * * *',
  '* 9-17 * * 1-5',
  '* * * * 1-5',
  '*/5 2 * * *',
  '*/60 * * * *',
  '0 */24 * * *',
  '0 0 1,15 * 1',
  '@hourly',
  '@every 90m',
])('the schedule %s gets no warning', (schedule) => {
  expect(hazardsIn([cronJob(schedule)])).toEqual([]);
});

function peers({ path = '/healthz', policy = 'Parallel', publishes = false, replicas = 3 }): readonly string[] {
  const container = `{name: nats, image: "nats:2.10", args: [-js, -m, "8222", --routes, "nats://bus-1.peers:6222"],
    readinessProbe: {httpGet: {path: "${path}", port: 8222}}}`;
  const template = `template: {metadata: {labels: {app: bus}}, spec: {containers: [${container}]}}`;
  const own = `replicas: ${replicas}, serviceName: peers, podManagementPolicy: ${policy}, selector: {matchLabels: {app: bus}}`;
  return hazardsIn([
    manifest('apps/v1', 'StatefulSet', 'bus', `spec: {${own}, ${template}}`),
    manifest(
      'v1',
      'Service',
      'peers',
      `spec: {clusterIP: None, selector: {app: bus}, publishNotReadyAddresses: ${publishes}}`,
    ),
  ]);
}

test('pods that need a quorum to become ready must start together and have DNS names before that', () => {
  expect(peers({})).toEqual(['peers-wait-for-each-other may-fail serviceName']);
  expect(peers({ policy: 'OrderedReady', publishes: true })).toEqual([
    'peers-wait-for-each-other may-fail podManagementPolicy fixed',
  ]);
  expect([peers({ publishes: true }), peers({ path: '/healthz?js-server-only=true' }), peers({ replicas: 1 })]).toEqual(
    [[], [], []],
  );
});

test('the label of master nodes is a mistake, unless a node has it or another term allows other nodes', () => {
  const label = 'node-role.kubernetes.io/master';
  const selecting = deployment(OWN_IMAGE, `nodeSelector: {${label}: ""}, tolerations: [{operator: Exists}]`);
  const term = (key: string): string => `{matchExpressions: [{key: ${key}, operator: Exists}]}`;
  const requiring = (...keys: string[]): string =>
    deployment(
      OWN_IMAGE,
      `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [${keys.map(term).join()}]}}}`,
    );
  expect(hazardsIn([selecting])).toEqual([
    expect.stringMatching(/^no-node-fits may-fail nodeSelector.*master.* fixed$/),
  ]);
  expect(hazardsIn([requiring(label)])).toEqual(['no-node-fits may-fail affinity.nodeAffinity']);
  expect(hazardsIn([requiring(label, 'pool')])).toEqual([]);
  expect(
    hazardsIn([selecting, `{apiVersion: v1, kind: Node, metadata: {name: a, labels: {${label}: ""}}}`], 'cluster'),
  ).toEqual([]);
});

test('a Service named ldap replaces the port setting of OpenLDAP', () => {
  const server = deployment('image: "osixia/openldap:1.4.0"');
  expect(hazardsIn([server, service('ldap')])).toEqual(['service-variable-clash may-fail image fixed']);
  expect(hazardsIn([server, service('directory')])).toEqual([]);
});
