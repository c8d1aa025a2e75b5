// Tests that a try uses what a project's Dockerfile shows, and hides no fault behind a placeholder.
import { expect, test } from 'vitest';
import { triedFiles } from './testing.ts';
import type { TryReport } from './try-types.ts';

const DOCKERFILE = 'FROM alpine:3.20\nCOPY ledger /bin/ledger\nEXPOSE 3000\nCMD ["/bin/ledger", "serve"]';

function tried(fields: string): Promise<TryReport> {
  const image = 'ghcr.io/acme/api:1';
  const container = `{name: api, image: "${image}", ports: [{containerPort: 3000}], ${fields}}`;
  const template = `{metadata: {labels: {app: api}}, spec: {containers: [${container}]}}`;
  return triedFiles({
    Dockerfile: [DOCKERFILE],
    ledger: ['program'],
    'compose.yaml': [`services: {api: {build: ., image: "${image}"}}`],
    'k8s/api.yaml': [
      `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: api}\nspec: {selector: {matchLabels: {app: api}}, template: ${template}}`,
      'apiVersion: v1\nkind: Service\nmetadata: {name: api}\nspec: {selector: {app: api}, ports: [{port: 80, targetPort: 3000}]}',
    ],
  });
}

test.each([
  ['a probe of the declared port', 'readinessProbe: {httpGet: {port: 3000}}', 'passed'],
  ['a probe of another port', 'readinessProbe: {httpGet: {port: 9000}}', 'not-judged'],
  ['options that replace the CMD', 'args: [--port, "3000"]', 'failed'],
])('a program that kubelab cannot run, with %s', async (_, fields, outcome) => {
  expect((await tried(fields)).outcome).toBe(outcome);
});

test.each([
  ['[/opt/shop, status]', false],
  ['[sh, -c, "/opt/shop status || exit 1"]', false],
  ['[/opt/shop, serve]', true],
])('in a container that runs /opt/shop serve, the probe %s times out: %s', async (command, timesOut) => {
  const container = `{name: shop, image: "acme/shop:1", command: [/opt/shop, serve], readinessProbe: {exec: {command: ${command}}}}`;
  const report = await triedFiles({
    'pod.yaml': [`apiVersion: v1\nkind: Pod\nmetadata: {name: shop}\nspec: {containers: [${container}]}`],
  });
  expect(JSON.stringify(report).includes('command timed out')).toBe(timesOut);
});
