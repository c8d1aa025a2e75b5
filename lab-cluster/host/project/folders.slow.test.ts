// Tests the answers that the editor gets about a project.
import { expect, test } from 'vitest';
import { applyManifests } from '../../clients/kubectl/apply.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { bootToIdle } from '../../cluster/boot-to-idle.ts';
import { ClusterApi, createCluster, loadTry } from '../../index.ts';
import { folders } from './folders.ts';
import type { KeptProject } from './kept-project.ts';
import { projectNotes } from '../../manifests/project/project-notes.ts';

type Files = Readonly<Record<string, string>>;

function read(files: Files, prefer?: readonly string[], without?: readonly string[]): KeptProject {
  const absolute = Object.fromEntries(Object.entries(files).map(([name, text]) => [`/shop/${name}`, text]));
  return folders.keptProject({ paths: ['/shop'], project: '/shop', prefer, without }, filesInMemory(absolute));
}

const object = (kind: string, name: string, rest = ''): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}\n`;
const pod = (name: string, image = 'nginx:1.27', more = ''): string =>
  object('Pod', name, `spec:\n  containers:\n    - name: main\n      image: ${image}\n      ${more}`);
const overlay = (folder: string, text: string): Files => ({
  [`${folder}/kustomization.yaml`]: 'resources: [all.yaml]',
  [`${folder}/all.yaml`]: text,
});
const chart = (text: string): Files => ({
  'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0',
  'templates/all.yaml': text,
});
const config = (text: string): Files => ({ '.kubelab/config.yaml': text });
const stages = {
  ...overlay('web/dev', pod('web')),
  ...overlay('web/prod', pod('web')),
  ...overlay('db/dev', pod('db')),
  ...overlay('db/prod', pod('db')),
};

test('reads a project again only if a file or the request has changed', () => {
  const first = read(stages);
  expect(read(stages)).toBe(first);
  expect(read(stages, ['prod'])).not.toBe(first);
  expect(read({ 'a.yaml': pod('a') })).not.toBe(read({ 'a.yaml': pod('b') }));
});

test('offers each environment once for all its applications, unless the config has chosen', () => {
  expect(folders.versionsOf(read(stages))).toMatchObject([
    { label: 'dev', applications: ['db/dev', 'web/dev'] },
    { label: 'prod', applications: ['db/prod', 'web/prod'] },
  ]);
  expect(folders.planOf(read(stages, ['db/prod', 'web/prod']), []).steps.map(({ name }) => name)).toEqual([
    'db/prod',
    'web/prod',
  ]);
  for (const text of ['prefer: [prod]', 'applications: [{path: web/dev}]', 'exclude: [prod]'])
    expect(folders.versionsOf(read({ ...stages, ...config(text) }))).toEqual([]);
});

test.each([
  [{ 'web-dev.yaml': pod('web'), 'web-prod.yaml': pod('web') }, ['dev', 'prod']],
  [{ ...overlay('clusters/east', pod('web')), ...overlay('clusters/west', pod('web')) }, ['east', 'west']],
])('names versions by their environment, or else by their folder: %#', (files, labels) => {
  expect(folders.versionsOf(read(files)).map(({ label }) => label)).toEqual(labels);
});

test('offers whole applications, and each choice applies nothing else', () => {
  const plain = (name: string): Files => ({
    ...Object.fromEntries(
      ['api', 'ui'].map((part) => [`deploy/${name}/${part}/pod.yaml`, pod(`${part}\n  namespace: ${name}`)]),
    ),
    [`deploy/${name}/common/space.yaml`]: object('Namespace', name),
  });
  const dev = overlay('deploy/overlays/dev', ['api', 'ui', 'db', 'cache'].map((name) => pod(name)).join('---\n'));
  const files = { ...dev, ...plain('plain'), ...plain('strict'), ...overlay('tool', pod('tool')) };
  expect(appliedByVersion(files)).toEqual({
    dev: ['deploy/overlays/dev'],
    plain: Object.keys(plain('plain')).sort(),
    strict: Object.keys(plain('strict')).sort(),
    tool: ['tool'],
    'dev with all other applications': ['deploy/overlays/dev', 'tool'],
  });
  expect(projectNotes(read(files))[0]).toContain('not used: deploy/plain and deploy/strict.');
});

test('a version keeps the files that all versions share', () => {
  const shared = { 'settings.yaml': object('ConfigMap', 'settings') };
  expect(appliedByVersion({ ...stages, ...shared })['prod']).toEqual(['db/prod', 'settings.yaml', 'web/prod']);
  const files = { 'web-dev.yaml': pod('web'), 'web-prod.yaml': pod('web'), ...shared };
  expect(appliedByVersion(files)).toEqual({
    dev: ['settings.yaml', 'web-dev.yaml'],
    prod: ['settings.yaml', 'web-prod.yaml'],
  });
});

const flux = (name: string, path: string): string =>
  object('Kustomization', name, `spec: {path: ./${path}, sourceRef: {kind: GitRepository, name: flux-system}}`).replace(
    'v1',
    'kustomize.toolkit.fluxcd.io/v1',
  );
const argo = (name: string, path: string): string =>
  object(
    'Application',
    name,
    `spec: {source: {repoURL: "https://example.com/shop", path: ${path}}, destination: {namespace: default}}`,
  ).replace('v1', 'argoproj.io/v1alpha1');
const clusters = ['dev', 'prod'].flatMap((stage) => [
  [`clusters/${stage}/web.yaml`, flux('web', `web/${stage}`)] as const,
  [`clusters/${stage}/tool.yaml`, flux('tool', 'tool')] as const,
]);
const delivered = ['web/dev', 'web/prod', 'tool'].map(
  (path) => [`argo/${path.replace('/', '-')}.yaml`, argo(path.replace('/', '-'), path)] as const,
);

test.each([
  ['Flux', clusters, ['tool']],
  ['Argo CD', delivered, []],
])('a version of %s brings only what its own entry points name', (_, entries, needed) => {
  const demo = overlay('other', ['a', 'b', 'c'].map((name) => pod(name)).join('---\n'));
  const files = {
    ...overlay('web/dev', pod('web')),
    ...overlay('web/prod', pod('web')),
    ...overlay('tool', pod('tool')),
    ...demo,
  };
  const all = Object.entries(appliedByVersion({ ...files, ...Object.fromEntries(entries) }));
  expect(
    Object.fromEntries(all.map(([label, names]) => [label, names.filter((name) => !name.endsWith('.yaml'))])),
  ).toEqual({
    dev: [...needed, 'web/dev'],
    prod: [...needed, 'web/prod'],
    'dev with all other applications': ['other', 'tool', 'web/dev'],
  });
});

function appliedByVersion(files: Files): Readonly<Record<string, readonly string[]>> {
  const entries = folders.versionsOf(read(files)).map(({ label, choice }) => {
    const { steps } = folders.planOf(read(files, choice.prefer, choice.without), []);
    return [label, steps.map(({ name }) => name).sort()] as const;
  });
  return Object.fromEntries(entries);
}

test('plans and draws files, overlays and charts, and says what is wrong or left out', async () => {
  const cases: Readonly<Record<string, Files>> = {
    empty: { 'notes.txt': '' },
    image: { 'web.yaml': pod('web', 'team/web:1'), 'web/Dockerfile': 'FROM nginx:1.27' },
    versions: stages,
    chart: chart(pod('web')),
    'broken chart': chart('{{ if }}'),
    'invalid manifest': { 'web.yaml': `${pod('web')}---\n${pod('Web_2')}` },
    placeholder: {
      'web.yaml': `${pod('web', 'nginx:${TAG}')}---\n${object('ConfigMap', 'page')}`,
      'space.yaml': object('Namespace', '${TEAM}'),
    },
    'broken config': config('prefers: []'),
  };
  const lines = Object.entries(cases).flatMap(([name, files]) => {
    const { steps, needs, images, objects: _objects, ...plan } = folders.planOf(read(files), []);
    const { diagram, ...picture } = folders.pictureOf(read(files), { images: [], ignored: [], objects: '[]' });
    const facts = [
      { ...plan, images: images.length },
      steps.map((step) => [
        step.type,
        step.name,
        step.type === 'chart' ? Object.keys(step.files) : step.outlines.length,
      ]),
      needs.map((need) => [need.name, need.neededBy.map((use) => use.object.metadata)]),
      { ...picture, cards: diagram.cards.length },
    ];
    return [name, ...facts.map((fact) => `  ${JSON.stringify(fact)}`)];
  });
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`${import.meta.dirname}/testdata/plans.txt`);
});

test('tells open files their variables, schemas and ignored warnings', () => {
  const files = {
    ...overlay('web', pod('web')),
    'cart.yaml': object('Cart', 'one').replace('v1', 'shop.example.com/v1'),
    'schemas/cart_v1.json': '{"type": "object"}',
  };
  expect(folders.factsOf(read(files))).toEqual({
    root: '/shop',
    images: [],
    ignored: [],
    variables: {},
    settings: new Map(),
    definitions: '',
  });
  const facts = folders.factsOf(
    read({ ...files, ...config('variables: {TAG: one}\nflags: {check: {schemas: schemas, ignore: [no-prestop]}}') }),
  );
  expect(facts).toMatchObject({ ignored: ['no-prestop'], variables: { TAG: 'one' } });
  expect(JSON.parse(facts.definitions)).toMatchObject({ spec: { names: { kind: 'Cart' } } });
  for (const name of ['cart.yaml', 'web', 'web/all.yaml'])
    expect(facts.settings.get(`/shop/${name}`)?.variables?.values.get('TAG')).toBe('one');
});

test('offers only what the cluster lacks, and nothing that the user has accepted', async () => {
  const cluster = createCluster({ workers: 1 });
  bootToIdle(cluster);
  const api = new ClusterApi(cluster);
  const claim = object(
    'PersistentVolumeClaim',
    'data',
    'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
  );
  const web = pod('web', 'nginx:${TAG}', 'envFrom: [{secretRef: {name: login}}]\n  nodeSelector: {disk: ssd}');
  const { needs, steps } = folders.planOf(read({ 'web.yaml': web, 'data.yaml': claim }), []);
  expect(await folders.offeredNeeds(api, needs)).toMatchObject(
    ['Secret login', 'the node label disk=ssd', 'the value of ${TAG}'].map((line) => ({ line })),
  );
  await loadTry().supplyNeeds(api, needs, cluster);
  const manifests = steps.flatMap((step) =>
    step.type === 'chart' ? [] : step.manifests.map(({ withStandIns }) => withStandIns),
  );
  await applyManifests(api, new RestMapper(api), manifests, { source: 'shop', namespace: 'default' });
  expect(await folders.offeredNeeds(api, needs)).toEqual([]);
  await api.request({ method: 'DELETE', path: '/apis/storage.k8s.io/v1/storageclasses' });
  expect(await folders.offeredNeeds(api, needs)).toMatchObject([{ line: 'a default StorageClass' }]);
});
