// Tries controllers with probes on right and wrong ports and paths.
import { expect, test } from 'vitest';
import { triedFiles } from '../../../../features/try/testing.ts';
import type { TryReport } from '../../../../features/try/try-types.ts';

const SEALED_SECRETS = 'bitnami/sealed-secrets-controller:0.27.1';
/** With a single port, a warning would already question the probe. */
const TWO_PORTS = { ports: [{ containerPort: 7000 }, { containerPort: 7001 }] };

function triedProbe(image: string, port: number, more: object = {}): Promise<TryReport> {
  const container = { name: 'main', image, ports: [{ containerPort: 7000 }], readinessProbe: { tcpSocket: { port } } };
  const spec = { containers: [{ ...container, ...more }] };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'controller' }, spec };
  return triedFiles({ 'pod.yaml': [JSON.stringify(pod)] });
}

test.each([
  ['its default health port', 9403, { image: 'quay.io/jetstack/cert-manager-controller:v1.18.0' }],
  ['the port that Argo CD probes without declaring it', 9001, { image: 'quay.io/argoproj/argocd:v3.1.0' }],
  ['a port that its options name', 9999, { args: ['--listen-addr=:9999'] }],
])('a controller answers probes on %s', async (_, port, more) => {
  const report = await triedProbe(SEALED_SECRETS, port, more);
  expect(report.outcome).toBe('passed');
  expect(JSON.stringify(report)).not.toMatch(/assumes that it listens/);
});

test('a port that only the container declares gets no tick', async () => {
  const report = await triedProbe(SEALED_SECRETS, 7000);
  expect(report).toMatchObject({ title: 'The wiring holds', workloads: [{ result: 'assumed' }] });
  expect(report.assumptions.map(({ text }) => text).join()).toContain('assumes that it listens on port 7000');
});

test('a probe on the default port is an open question if an option has moved it', async () => {
  const moved = { ...TWO_PORTS, args: ['--healthz-port=7001'] };
  const { outcome, questions } = await triedProbe('quay.io/jetstack/cert-manager-webhook:v1.18.0', 6080, moved);
  expect(outcome).toBe('not-judged');
  expect(questions[0]?.text).toContain(
    'checks port 6080, but the option --healthz-port moves the health check to port 7001',
  );
});

test("a program of Argo CD doesn't answer on the port of another", async () => {
  expect((await triedProbe('quay.io/argoproj/argocd:v3.1.0', 8080, TWO_PORTS)).outcome).not.toBe('passed');
});

test('Traefik listens where its variables say', async () => {
  const env = [
    { name: 'TRAEFIK_PING', value: 'true' },
    { name: 'TRAEFIK_ENTRYPOINTS_TRAEFIK_ADDRESS', value: ':7000' },
  ];
  const readinessProbe = { httpGet: { path: '/ping', port: 7000 } };
  expect((await triedProbe('traefik:v3.5', 7000, { env, readinessProbe })).outcome).toBe('passed');
});

test('a probe does not open a port of a controller', async () => {
  const report = await triedProbe(SEALED_SECRETS, 9999, TWO_PORTS);
  expect(report).toMatchObject({
    outcome: 'failed',
    causes: [{ text: expect.stringContaining('9999: connect: connection refused') }],
  });
});

test.each([
  ['its image file lists no health ports', 'kindest/local-path-provisioner:v20250214', 9999, {}],
  ['it declares no port at all', 'kindest/local-path-provisioner:v20250214', 9440, { ports: [] }],
  ['a configuration file may name the port', SEALED_SECRETS, 9999, { args: ['--config=/etc/controller.yaml'] }],
])('a probe of a controller is an open question if %s', async (_, image, port, more) => {
  const report = await triedProbe(image, port, { ...TWO_PORTS, ...more });
  expect(report.outcome).toBe('not-judged');
  expect(report.questions).toMatchObject([
    { text: expect.stringContaining(`port ${port}, but nothing in the files says that ${image} listens there`) },
  ]);
  expect(report.assumptions.map(({ text }) => text).join()).toContain(`assumes that it listens on port ${port}`);
});

const CERT_MANAGER = 'quay.io/jetstack/cert-manager-controller:v1.18.0';
const METRICS_SERVER = 'registry.k8s.io/metrics-server/metrics-server:v0.8.0';

function triedPage(image: string, port: number, path: string, more: object = {}): Promise<TryReport> {
  return triedProbe(image, port, { readinessProbe: { httpGet: { port, path } }, ...more });
}

test.each(['/livez', 'livez', '/livez?verbose'])('a controller gets a tick for its health page %s', async (path) => {
  expect(await triedPage(CERT_MANAGER, 9403, path)).toMatchObject({ outcome: 'passed', title: 'It runs' });
});

test.each([
  ['that it does not have', '/nope'],
  ['of another port', '/metrics'],
])("a probe of a controller's page %s is an open question", async (_, path) => {
  const report = await triedPage(CERT_MANAGER, 9403, path);
  expect(report.outcome).toBe('not-judged');
  expect(report.questions[0]?.text).toContain(
    `asks for ${path}, but on port 9403 of ${CERT_MANAGER} kubelab knows only /livez`,
  );
});

test.each([
  ['below a known one', CERT_MANAGER, 9403, '/livez/clock', {}],
  ['on a port that an option names', SEALED_SECRETS, 9999, '/healthz', { args: ['--listen-metrics-addr=:9999'] }],
  ['on the moved port of its only server', METRICS_SERVER, 4443, '/nope', { args: ['--secure-port=4443'] }],
])('a page %s is only assumed to exist', async (_, image, port, path, more) => {
  const report = await triedPage(image, port, path, more);
  expect(report.title).not.toBe('It runs');
  expect(report.assumptions.map(({ text }) => text).join()).toContain(`passes its probes at ${path}`);
});
