// Tries a shared route to the Services of an environment that is left out.
import { expect, test } from 'vitest';
import {
  flowManifest as manifest,
  flowService,
  flowWorkload as workload,
} from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

const GROUP = 'gateway.networking.k8s.io';

function environment(name: string, hasGrant = true): readonly string[] {
  const spec = `spec: { from: [{ group: ${GROUP}, kind: HTTPRoute, namespace: edge }], to: [{ group: "", kind: Service }] }`;
  const grants = hasGrant ? [manifest(`${GROUP}/v1beta1 ReferenceGrant`, `edge, namespace: ${name}`, spec)] : [];
  return [workload(`web, namespace: ${name}`), flowService(`web, namespace: ${name}`, 'web'), ...grants];
}

function route(namespace: string, service = 'web'): string {
  const rules = `[{ backendRefs: [{ name: ${service}, namespace: ${namespace}, port: 80 }] }]`;
  const spec = `spec: { parentRefs: [{ name: public }], hostnames: [${namespace}.test], rules: ${rules} }`;
  return manifest(`${GROUP}/v1 HTTPRoute`, `${namespace}, namespace: edge`, spec);
}

test.each([
  ['has the Service and the grant', 'not-judged', 'web', true],
  ['lacks the grant', 'failed', 'web', false],
  ['lacks the Service', 'failed', 'wbe', true],
])('if prod is left out and %s, the try has %s', async (_, outcome, service, hasGrant) => {
  const report = await triedFiles({
    'envs/dev/app.yaml': environment('dev'),
    'envs/prod/app.yaml': environment('prod', hasGrant),
    'routes.yaml': [route('dev'), route('prod', service)],
  });
  expect(report.outcome).toBe(outcome);
});
