// Tries a Service whose clients are outside the files, behind a NetworkPolicy.
import { expect, test } from 'vitest';
import { manifest, web } from '../change/testing.ts';
import { triedFiles } from './testing.ts';

test.each([
  ['another port than that of the pods', '{ports: [{port: 8080}]}', 'not-judged', false],
  ['the port of the pods to certain clients', '{ports: [{port: 80}], from: [{podSelector: {}}]}', 'passed', true],
])('a policy that opens %s', async (_, rule, outcome, isAnswered) => {
  const policy = manifest('networking.k8s.io/v1 NetworkPolicy', 'guard', `spec: {podSelector: {}, ingress: [${rule}]}`);
  const report = await triedFiles({ 'all.yaml': [web({ spec: 'replicas: 1' }) + policy] });
  expect([report.outcome, JSON.stringify(report.requests).includes('200 OK')]).toEqual([outcome, isAnswered]);
});

test('a policy for monitoring keeps its port, and the advice is to add a rule', async () => {
  const rule = '{ports: [{port: 15090}], from: [{namespaceSelector: {matchLabels: {name: monitoring}}}]}';
  const policy = manifest(
    'networking.k8s.io/v1 NetworkPolicy',
    'scrape',
    `spec: {podSelector: {}, ingress: [${rule}]}`,
  );
  const report = JSON.stringify(await triedFiles({ 'all.yaml': [web({ spec: 'replicas: 1' }) + policy] }));
  expect(report).toContain('add a rule for port 80');
  expect(report).not.toContain('Write 80');
});
