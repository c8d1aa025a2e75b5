// Tests that "why?" judges the requests that a cluster has recorded, and forgets a failure once it is over.
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { GatewayLab } from '../../testing/fixtures/gateway-lab.ts';
import { chainOf } from './cause.ts';
import type { Why } from './why.ts';

let lab: GatewayLab;

const why = (kind: string, name: string): Why => lab.cluster.why(`${kind}/default/${name}`) as Why;
const poller = (url: string): string => `sh -c 'while true; do curl -s -m 2 -o /dev/null ${url}; sleep 10; done'`;
const visit = `curl -s -m 3 -H 'Host: gate.test' 198.51.100.1`;

beforeAll(() => {
  lab = new GatewayLab();
  lab.applyText(readFileSync('walkthroughs/samples/ingress-nginx.yaml', 'utf8'));
  lab.run('kubectl run tester --image nginx; kubectl run rates --image nginx --port 80 --expose; sleep 60');
});

test('an Ingress names the wrong targetPort two tiers down, until it is repaired', () => {
  lab.run(`kubectl create deployment depot --image httpd; kubectl expose deployment depot --port 6000 --target-port 88
    kubectl create configmap gate --from-literal 'default.conf=server { listen 80; location / { proxy_pass http://depot:6000; } }'`);
  lab.applyText(`{apiVersion: v1, kind: Pod, metadata: {name: gate, labels: {app: gate}}, spec: {volumes: [{name: conf, configMap: {name: gate}}],
    containers: [{name: nginx, image: nginx, volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}]}}`);
  lab.run(
    `kubectl expose pod gate --port 80; kubectl create ingress gate --class nginx --rule 'gate.test/*=gate:80'; sleep 90; ${visit}`,
  );
  const answer = why('ingresses', 'gate');
  expect(answer).toMatchObject({
    verdict: 'broken',
    text: expect.stringMatching(/502 Bad Gateway: Service depot .* port 88/),
  });
  expect(chainOf(answer.cause).map(({ object }) => `${object.kind} ${object.name}`)).toEqual([
    'Service gate',
    'Pod gate',
    'Service depot',
  ]);
  const unexplained = lab.cluster
    .verdicts()
    .problems.filter(({ follows, note }) => note !== undefined && follows === undefined);
  expect(unexplained.map(({ object }) => object).filter((key) => key !== 'services/default/depot')).toEqual([]);
  lab.run(
    `kubectl patch service depot --type json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":80}]'`,
  );
  expect(why('ingresses', 'gate').verdict, 'before the next request').toBe('works');
});

test('a program that prints nothing is broken while its look-ups fail', () => {
  lab.run(`kubectl create deployment ticker --image curlimages/curl -- ${poller('rates')}
    kubectl patch deployment ticker -p '{"spec":{"template":{"spec":{"dnsPolicy":"None","dnsConfig":{"nameservers":["8.8.8.8"]}}}}}'; sleep 90`);
  expect(why('deployments', 'ticker')).toMatchObject({
    verdict: 'broken',
    text: expect.stringContaining('cannot reach rates'),
    place: { path: ['spec', 'template', 'spec', 'dnsPolicy'] },
  });
});

test('a client and its Service name the port that the Service lacks, as the request flow does', () => {
  lab.run(
    `kubectl run auditor --image curlimages/curl --command -- sh -c 'while sleep 5; do curl -s -m 2 rates:$((9000+90)); done'; sleep 40`,
  );
  const missing = 'Service rates has no port 9090. It has 80';
  expect(why('pods', 'auditor')).toMatchObject({ verdict: 'broken', text: expect.stringContaining(missing) });
  expect(why('services', 'rates')).toMatchObject({ verdict: 'works', text: expect.stringContaining(missing) });
  expect(lab.run('kubectl exec tester -- curl -s -m 2 rates:9090; kubelab flow')).toContain(missing);
});

test('a dropped call names the label that the policy wants, until the sender has it', () => {
  lab.applyText(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: fence},
    spec: {podSelector: {matchLabels: {run: vault}}, ingress: [{from: [{podSelector: {matchLabels: {team: audit}}}]}]}}`);
  lab.run(
    `kubectl run vault --image nginx --port 80 --expose; kubectl run intern --image curlimages/curl -l team=sales --command -- ${poller('vault')}; sleep 40`,
  );
  const cause = 'NetworkPolicy fence dropped the connection: it admits team=audit, but the sender has team=sales';
  expect([why('pods', 'intern').because, why('services', 'vault').because]).toEqual([cause, cause]);
  lab.run('kubectl label pod intern team=audit --overwrite');
  expect([why('pods', 'intern').verdict, why('services', 'vault').verdict]).toEqual(['works', 'works']);
});

test('a failure at the start is over once a later call succeeds', () => {
  lab.run(`kubectl run early --image curlimages/curl --command -- ${poller('$(echo late)')}; sleep 30`);
  expect(why('pods', 'early').text).toContain('cannot reach late');
  lab.run('kubectl run late --image nginx --port 80 --expose; sleep 60');
  expect([why('pods', 'early').cause, why('services', 'late').cause]).toEqual([undefined, undefined]);
});

test('a failed Job has the cause of the call that its deleted pod made', () => {
  lab.applyText(`{apiVersion: batch/v1, kind: Job, metadata: {name: import}, spec: {backoffLimit: 1, template: {spec: {restartPolicy: OnFailure,
    containers: [{name: main, image: busybox, command: [sh, -c, 'wget -q $(echo ratse)']}]}}}}`);
  lab.run('sleep 120');
  expect(lab.run('kubectl get pods -l job-name=import -o name')).toBe('');
  expect(why('jobs', 'import').text).toContain('DNS does not know ratse, but rates exists');
});

test('an init container that waits with nslookup names the missing Service', () => {
  lab.applyText(`{apiVersion: v1, kind: Pod, metadata: {name: patient}, spec: {containers: [{name: web, image: nginx}],
    initContainers: [{name: wait, image: "busybox:1.28", command: [sh, -c, 'until nslookup $(echo queue); do sleep 2; done']}]}}`);
  lab.run('sleep 30');
  expect(why('pods', 'patient').text).toContain('no Service has the name queue');
});

test('without a call, a setting that names no Service is a risk', () => {
  lab.run(
    `kubectl create deployment journal --image wordpress; kubectl set env deployment/journal WORDPRESS_DB_HOST=archive; sleep 60`,
  );
  const answer = why('deployments', 'journal');
  expect(answer).toMatchObject({
    verdict: 'assumed',
    text: expect.stringContaining('archive in the variable WORDPRESS_DB_HOST is not a Service'),
  });
  expect(answer.steps).toEqual([]);
});

test('a server that has ignored one failed call is not broken later, and is told no unrelated name', () => {
  lab.run(
    `kubectl run stoic --image busybox -- sh -c 'wget -q -T 2 $(echo generates) || true; httpd -f -p 8080'; sleep 400`,
  );
  expect(why('pods', 'stoic')).toMatchObject({
    isProblem: false,
    hasRisk: true,
    next: expect.not.stringContaining('Use the name'),
  });
});
