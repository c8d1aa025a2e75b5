// Tries changes to a folder that has its workloads twice: together in one file, and each in a file of its own.
import { expect, test } from 'vitest';
import { manifest, triedChange } from '../testing.ts';

function deployment(name: string, tag = 1): string {
  const pod = `{metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: "acme/${name}:${tag}"}]}}`;
  return manifest('apps/v1 Deployment', name, `spec: {selector: {matchLabels: {app: ${name}}}, template: ${pod}}`);
}
const service = (name: string): string =>
  manifest('v1 Service', name, `spec: {selector: {app: ${name}}, ports: [{port: 80}]}`);

const FILES = {
  'k8s/everything.yaml': deployment('cart') + deployment('search'),
  'k8s/cart.yaml': deployment('cart'),
  'k8s/search.yaml': deployment('search'),
  'k8s/services.yaml': service('cart') + service('search'),
};

test('the single files run together, so each Service has its pods', async () => {
  const { environments } = await triedChange(FILES, { 'k8s/cart.yaml': deployment('cart', 2) });
  expect(environments.map(({ shared, workloads }) => [shared, workloads.length])).toEqual([[[], 2]]);
});

test('deleting the joint file leaves nothing behind', async () => {
  const { lines } = await triedChange(FILES, {
    'k8s/everything.yaml': undefined,
    'k8s/cart.yaml': deployment('cart', 2),
  });
  expect(lines).toEqual(['pods-replaced template-changed cart']);
});
