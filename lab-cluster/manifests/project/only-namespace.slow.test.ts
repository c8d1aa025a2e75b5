// Tests when the objects without a namespace join the only one of their folder.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { triedFiles } from '../../features/try/testing.ts';
import { readProject } from './read-project.ts';

const object = (kind: string, metadata: string, rest = ''): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${metadata}}\n${rest}`;
const shop = object('Namespace', 'shop');
const options = object('ConfigMap', 'options, namespace: shop', 'data: {COLOUR: red}');
const site = (container = 'envFrom: [{configMapRef: {name: options}}]'): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  selector: {matchLabels: {app: site}}
  template: {metadata: {labels: {app: site}}, spec: {containers: [{name: site, image: "nginx:1.27", ${container}}]}}`;
const service = (metadata: string): string =>
  object('Service', metadata, 'spec: {selector: {app: site}, ports: [{port: 80}]}');

test.each([
  ['a pod needs a ConfigMap there', [options, site()], {}, 'shop'],
  ['a Service there selects the pods', [service('site, namespace: shop'), site('')], {}, 'shop'],
  [
    'an address names it',
    [
      shop,
      service('db').replace('site', 'db'),
      site('env: [{name: DB_HOST, value: db.shop.svc.cluster.local}]').replace('nginx', 'example.com/site'),
    ],
    {},
    'shop',
  ],
  ['no reference needs it', [shop, options, service('site'), site('')], {}, 'default'],
  ['the files name a second one', [options, site(), object('Namespace', 'other')], {}, 'default'],
  ['the user has chosen another', [options, site()], { namespace: 'default' }, 'default'],
])('%s', (_, documents, request, expected) => {
  const files = filesInMemory({ '/app/all.yaml': documents.join('\n---\n') });
  expect(readProject({ paths: ['/app'], findsNamespace: true, ...request }, files).namespace).toBe(expected);
});

test('a folder for "kubectl apply -n shop" passes its try, which names the flag', async () => {
  expect(await triedFiles({ 'all.yaml': [shop, options, site()] })).toMatchObject({
    outcome: 'passed',
    workloads: [{ namespace: 'shop' }],
    assumptions: [{ text: expect.stringContaining('-n shop') }],
  });
});
