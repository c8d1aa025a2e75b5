// Tests the renaming of labels. `‸` marks the cursor, and `«…»` what must change.
import { expect, test } from 'vitest';
import { deployment, manifest, pod } from '../assist/testing.ts';
import { referencesAt, renamableAt } from './rename.ts';
import { expectation, renamed, searchIn, type Texts } from './testing.ts';

function expectRename(texts: Texts, name: string, left: readonly string[] = []): void {
  const { before, after } = expectation(texts, name);
  expect(renamed(before, name)).toEqual({ texts: after, left });
}

const service = (selector: string, metadata = '') =>
  manifest('Service', 's', `${metadata}spec:\n  selector: { ${selector} }`);

test('a value changes in the selector, the template, Services and policies of all files, and nowhere else', () => {
  const expressions = '[{ key: app, operator: NotIn, values: [db, «web»] }]';
  expectRename(
    {
      'web.yaml': deployment('web', 'app: «w‸eb»', 'app: "«web»"'),
      'service.yaml': service('app: «web»'),
      'policy.yaml': manifest('NetworkPolicy', 'p', `spec:\n  podSelector:\n    matchExpressions: ${expressions}`),
      'others.yaml': [
        deployment('db', 'app: db'),
        service('app: web', '  namespace: other\n'),
        service('app: web, tier: none'),
      ].join('---\n'),
    },
    'shop',
    ['others.yaml:25 namespace'],
  );
});

test('a key changes from a Service in all workloads that it selects', () => {
  const files = {
    'a.yaml': deployment('a', '«app»: web'),
    'b.yaml': deployment('b', '«app»: web'),
    'c.yaml': deployment('c', 'app: db'),
  };
  expectRename({ ...files, 's.yaml': service('«a‸pp»: web') }, 'example.com/app');
});

test('the own labels of the application follow, and with them a ServiceMonitor', () => {
  const monitor = manifest(
    'ServiceMonitor',
    'm',
    'spec: { selector: { matchLabels: { app: «web» } } }',
    'monitoring.coreos.com/v1',
  );
  const files = {
    'a.yaml': deployment('a', 'app: «web»'),
    's.yaml': service('app: «web»', '  labels: { app: «web» }\n'),
    'm.yaml': monitor,
  };
  expectRename({ ...files, 'map.yaml': manifest('ConfigMap', 'c', '  labels: { app: «w‸eb» }') }, 'shop');
});

test('another application with the same label stays as it is', () => {
  const application = (value: string) =>
    `${deployment('web', `app: ${value.replace('‸', '')}`)}---\n${service(`app: ${value}`)}`;
  expectRename({ 'shop/all.yaml': application('«w‸eb»'), 'blog/all.yaml': application('web') }, 'shop');
  expectRename({ 'shop.yaml': application('«w‸eb»'), 'blog.yaml': application('web') }, 'shop', [
    'blog.yaml:12 application',
    'blog.yaml:24 application',
  ]);
});

test('a selector is followed into another namespace only if it selects across them', () => {
  const peer = (from: string) =>
    manifest('NetworkPolicy', 'p', `  namespace: near\nspec: { ingress: [{ from: [{ ${from} }] }] }`);
  expectRename(
    {
      'pod.yaml': manifest('Pod', 'a', '  namespace: far\n  labels: { app: «w‸eb» }'),
      'own.yaml': peer('podSelector: { matchLabels: { app: web } }'),
      'any.yaml': peer('namespaceSelector: {}, podSelector: { matchLabels: { app: «web» } }'),
    },
    'shop',
  );
});

test('a second workload with the same label is only reported, and own labels with another value stay', () => {
  expectRename(
    { 'a.yaml': deployment('a', 'app: «web»', 'app: «w‸eb»'), 'b.yaml': deployment('b', 'app: web') },
    'shop',
    ['b.yaml:12 word'],
  );
  expectRename(
    { 'a.yaml': deployment('a', '«a‸pp»: web', '«app»: web').replace('  name: a\n', '  labels: { app: other }\n') },
    'x',
  );
});

test('from the key of an expression, it follows only the pods that this selects', () => {
  const policy = manifest(
    'NetworkPolicy',
    'p',
    'spec: { podSelector: { matchExpressions: [{ key: «a‸pp», operator: In, values: [web] }] } }',
  );
  expectRename(
    { 'p.yaml': policy, 'a.yaml': deployment('a', '«app»: web'), 'b.yaml': deployment('b', 'app: db') },
    'tier',
  );
});

test.each(['‸', '# no‸te\n', `${pod('')}--‸-\n`])(
  'there is nothing to find or rename outside a document: %j',
  (text) => {
    expect(referencesAt(searchIn({ 'a.yaml': text }))).toEqual([]);
    expect(renamableAt(searchIn({ 'a.yaml': text }))).toHaveProperty('problem');
  },
);

test('a patch follows its base', () => {
  const patch = manifest(
    'Deployment',
    'web',
    'spec: { template: { metadata: { labels: { app: «web» } } } }',
    'apps/v1',
  );
  expectRename(
    {
      'base/kustomization.yaml': 'resources: [web.yaml]\n',
      'base/web.yaml': deployment('web', 'app: «web»', 'app: «w‸eb»'),
      'dev/kustomization.yaml': 'resources: [../base]\npatches: [{ path: patch.yaml }]\n',
      'dev/patch.yaml': patch,
    },
    'shop',
  );
});

test('a selector in a script and a document with a syntax error are reported', () => {
  const files = { 'job.yaml': pod('      args: [get, pods, -l, app=web]\n'), 'broken.yaml': service('app: web }') };
  expectRename({ 'a.yaml': deployment('a', 'app: «web»', 'app: «w‸eb»'), ...files }, 'shop', [
    'broken.yaml:6 unreadable',
    'job.yaml:9 word',
  ]);
});

test('a text that an anchor shares changes once, and a number gets quotes', () => {
  expect(renamed({ 'a.yaml': deployment('a', '&all { app: w‸eb }', '*all') }, '2').texts['a.yaml']).toBe(
    deployment('a', '&all { app: "2" }', '*all'),
  );
});

test('an invalid name is rejected, and so is one that would select other pods', () => {
  const files = { 'a.yaml': deployment('a', 'app: w‸eb', 'app: web'), 'b.yaml': deployment('b', 'app: db') };
  expect(() => renamed(files, 'a b')).toThrow(/^"a b" is not a valid label value: /);
  expect(() => renamed(files, 'db')).toThrow(
    'Deployment b already has the label app=db, so Deployment a would select its pods too.',
  );
  expect(() => renamed({ 'a.yaml': deployment('a', 'a‸pp: web', '{ app: web, tier: x }') }, 'tier')).toThrow(
    'Deployment a already has the label tier.',
  );
});
