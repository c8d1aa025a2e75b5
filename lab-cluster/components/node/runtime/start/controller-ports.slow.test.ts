// Tries controllers with probes on right and wrong ports.
import { expect, test } from 'vitest';
import { triedFiles } from '../../../../features/try/testing.ts';
import type { TryReport } from '../../../../features/try/try-types.ts';

const SEALED_SECRETS = 'bitnami/sealed-secrets-controller:0.27.1';
/** With a single port, a warning would already question the probe. */
const TWO_PORTS = { ports: [{ containerPort: 7000 }, { containerPort: 7001 }] };

function triedProbe(image: string, port: number, more: object = {}): Promise<TryReport> {
  const container = { name: 'main', image, ports: [{ containerPort: 7000 }], readinessProbe: { httpGet: { port } } };
  const spec = { containers: [{ ...container, ...more }] };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'controller' }, spec };
  return triedFiles({ 'pod.yaml': [JSON.stringify(pod)] });
}

test.each([
  ['its default health port', 9403, { image: 'quay.io/jetstack/cert-manager-controller:v1.18.0' }],
  ['the port that Argo CD probes without declaring it', 9001, { image: 'quay.io/argoproj/argocd:v3.1.0' }],
  ['a declared port', 7000, {}],
  ['a port that its options name', 9999, { args: ['--listen-addr=:9999'] }],
])('a controller answers probes on %s', async (_, port, more) => {
  const report = await triedProbe(SEALED_SECRETS, port, more);
  expect(report.outcome).toBe('passed');
  expect(JSON.stringify(report)).not.toMatch(/assumes that it listens/);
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
