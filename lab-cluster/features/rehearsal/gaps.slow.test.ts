// Tests that an application does not pass for something that no request has tried.
import { expect, test } from 'vitest';
import { readImageText } from '../../index.ts';
import { reportOf, weakApplication } from '../../testing/rehearsals/weak-applications.ts';

const sound = weakApplication('single-replica').twin;
const only = ['rollout'];
const worker = (ports: string): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: { name: worker }
spec:
  selector: { matchLabels: { app: worker } }
  template:
    metadata: { labels: { app: worker } }
    spec: { containers: [{ name: main, image: acme/worker, ports: [${ports}] }] }
`;
const withHook = (image: string, command: string): string =>
  sound.replace('ghcr.io/acme/api:1.4', image).replace('sleep: { seconds: 5 }', `exec: { command: [${command}] }`);
const withPort = (target: string, name = 'b'): string =>
  sound.replace(
    'targetPort: 8080 }',
    `targetPort: 8080, name: a }, { port: 81, targetPort: ${target}, name: ${name} }`,
  );
const withSide = (text: string): string =>
  text.replace(
    /lifecycle.*/,
    '$&\n        - { name: side, image: acme/side, ports: [{ containerPort: 9000 }], readinessProbe: { tcpSocket: { port: 9000 } } }',
  );
const asNginx = (text: string): string => text.replace('ghcr.io/acme/api:1.4', 'nginx:1.27').replaceAll('8080', '80');

test.each([
  ['an application without a Service', 'no-requests', worker('')],
  ['a server without a Service beside a judged one', 'no-requests', sound + worker('{ containerPort: 3000 }')],
  ['the command sleep in an unknown image', 'assumed-prestop', withHook('acme/api:1', 'sleep, "5"')],
  ['the command sleep in a hardened image', 'assumed-prestop', withHook('dhi.io/api:1-debian13', 'sleep, "5"')],
  [
    'a server whose port only sounds like monitoring',
    'no-requests',
    sound + worker('{ name: healthcare, containerPort: 3000 }'),
  ],
  ['a server with the port http-live', 'no-requests', sound + worker('{ name: http-live, containerPort: 3000 }')],
  ['a known server that declares no port', 'no-requests', sound + worker('').replace('acme/worker', 'nginx:1.27')],
  [
    'a hook that needs bash on Alpine',
    'assumed-prestop',
    withHook('acme/api:1-alpine', '/usr/bin/env, bash, -c, sleep 5'),
  ],
  ['a second port that an unknown program does not declare', 'undeclared-port', withPort('9999')],
])('does not judge %s', async (_, cause, text) => {
  expect(await reportOf(text, { only })).toMatchObject({
    outcome: 'not-judged',
    notJudged: [{ cause, scenarios: only }],
  });
});

test.each([
  [
    'sleep in a distroless image',
    'failing-prestop',
    'sleep.seconds to 5',
    withHook('acme/api:1-distroless', '/bin/sleep, "5"'),
  ],
  [
    'a shell in a distroless image',
    'failing-prestop',
    'sleep.seconds to 5',
    withHook('gcr.io/distroless/java21', 'sh, -c, sleep 5'),
  ],
  ['a second port that nginx does not open', 'closed-port', 'targetPort to 80', asNginx(withPort('9999'))],
  ['a second port whose container has no hook', 'no-prestop', 'sleep.seconds to 5', withSide(withPort('9000'))],
])('finds and repairs %s', async (_, cause, repair, text) => {
  expect(await reportOf(text, { only })).toMatchObject({
    findings: [{ cause, repair: { text: expect.stringContaining(repair) } }],
    notJudged: [],
  });
});

test('finds a second port with a wrong name, and does not send it to the target of the first', async () => {
  expect(await reportOf(withPort('admin'), { only })).toMatchObject({
    findings: [{ cause: 'closed-port', repair: undefined }],
    notJudged: [],
  });
});

test.each([
  ['a worker beside a judged tier', sound + worker('{ name: metrics, containerPort: 9090 }')],
  ['the command sleep in an image that has it', asNginx(withHook('nginx:1.27', 'sleep, "5"'))],
  ['the command sleep in an image whose tag names a distribution', withHook('acme/api:1-alpine', 'sleep, "5"')],
  ['an exporter without a hook', withSide(withPort('9000', 'metrics'))],
])('passes %s', async (_, text) => {
  expect(await reportOf(text, { only })).toMatchObject({ outcome: 'passed', findings: [], notJudged: [] });
});

test('an image file of the user does not vouch for the command sleep', async () => {
  const read = readImageText('image: api\nports: [8080]');
  const images = read.ok ? [read.image] : [];
  expect(images).toHaveLength(1);
  expect(await reportOf(withHook('api', 'sleep, "5"'), { only, images })).toMatchObject({
    notJudged: [{ cause: 'assumed-prestop' }],
  });
});

test('a lone worker passes its start, and its rollout once the user says that it has no clients', async () => {
  const report = await reportOf(worker(''), { only: ['start', 'rollout'], ignored: ['no-requests:worker'] });
  expect(report).toMatchObject({ outcome: 'passed', ignored: [{ cause: 'no-requests', scenarios: only }] });
});

test('names a second port that the settings mention, and at which nothing has answered', async () => {
  const text = withPort('9000').replace(/lifecycle.*/, '$&\n          env: [{ name: ADMIN, value: "0.0.0.0:9000" }]');
  const known = text.replace('ghcr.io/acme/api:1.4', 'tomcat:10');
  expect((await reportOf(known, { only: ['start'] })).assumptions.join()).toContain('answer at its port 81');
});

test('does not send a port for TLS to a plain one', async () => {
  const { findings } = await reportOf(withPort('https', 'https'), { only: ['start'] });
  expect(findings).toMatchObject([
    { cause: 'closed-port', repair: undefined, advice: expect.stringContaining('a port for TLS') },
  ]);
});

test('an accepted rejection hides no other broken object', async () => {
  const text = `${sound}
---
{ apiVersion: v1, kind: Service, metadata: { name: lost, namespace: other }, spec: { selector: { app: api }, ports: [{ port: 80 }] } }
---
{ apiVersion: v1, kind: Secret, metadata: { name: plain }, data: { user: admin } }`;
  const { outcome, assumptions } = await reportOf(text, { only: ['start'], ignored: ['rejected:plain'] });
  expect(outcome).not.toBe('passed');
  expect(assumptions.join()).toContain('assumes that the cluster has Namespace other');
});

test('a skew that allows all pods on one node is no spreading, also if it honours taints', async () => {
  const text = sound.replace('maxSkew: 1', 'maxSkew: 2, nodeTaintsPolicy: Honor');
  expect((await reportOf(text, { only: ['node-loss'], ignored: ['not-spread'] })).ignored).toMatchObject([
    { cause: 'not-spread' },
  ]);
});
