// Origins, failures and limits. `testing/kubectl-comparison/kustomize.yaml` compares the objects with those of a stock
// kubectl.
import { describe, expect, test } from 'vitest';
import { costOf, growthOf, MAX_GROWTH } from '../../../testing/growth.ts';
import { loadHelm } from '../../helm/load-helm.ts';
import { filesInMemory } from '../../rendering/files-in-memory.ts';
import type { Origin, Place } from '../../rendering/rendering.ts';
import { type OverlayRendering, renderOverlay } from './render-overlay.ts';

type Files = Readonly<Record<string, string>>;

const BASE: Files = {
  '/base/kustomization.yaml': 'resources:\n- web.yaml\n',
  '/base/web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  template:
    spec:
      containers:
      - name: server
        image: nginx:1.27
`,
  '/prod/size.yaml': '{kind: Deployment, apiVersion: apps/v1, metadata: {name: web}, spec: {replicas: 4}}',
  '/prod/app.env': '# note\nMODE=fast\n',
  '/prod/charts/c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  '/prod/charts/c/values.yaml': 'size: 1\n',
  '/prod/charts/c/templates/a.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  size: s{{ .Values.size }}\n',
};

function overlay(
  fields: string,
  more: Files = {},
): OverlayRendering & { readonly shown: (place: Place | undefined) => string } {
  const files: Files = { ...BASE, '/prod/kustomization.yaml': `resources:\n- ../base\n${fields}`, ...more };
  const rendering = renderOverlay(filesInMemory(files), '/prod', { renderChart: loadHelm().renderChartEntry });
  return {
    ...rendering,
    shown: (place) => `${place?.path} ${files[place?.path ?? '']?.slice(place?.start, place?.end)}`,
  };
}

function originOf({ documents }: OverlayRendering, field: string): Origin | undefined {
  const document = documents.find(({ text }) => text.includes(field));
  const start = document?.text.indexOf(field) ?? 0;
  return document?.originOf(start, start + field.length);
}

const replacing = (path: string): string =>
  `replacements: [{source: {kind: Deployment}, targets: [{select: {name: web}, fieldPaths: [${path}]}]}]`;

describe('the origin of a field is what set it last', () => {
  test.each([
    ['', 'image: nginx:1.27', '/base/web.yaml image: nginx:1.27'],
    ['', 'nginx:1.27', '/base/web.yaml nginx:1.27'],
    ['', 'containers:', '/base/web.yaml containers'],
    ['patches: [{path: size.yaml}]', 'replicas: 4', '/prod/size.yaml replicas: 4'],
    [
      'patches: [{path: size.yaml}]\nreplicas: [{name: web, count: 5}]',
      'replicas: 5',
      '/prod/kustomization.yaml count: 5',
    ],
    ['images: [{name: nginx, newTag: v2}]', 'nginx:v2', '/prod/kustomization.yaml v2'],
    ['namePrefix: x-', 'name: x-web', '/prod/kustomization.yaml namePrefix: x-'],
    ['namespace: shop', 'namespace: shop', '/prod/kustomization.yaml namespace: shop'],
    ['labels: [{pairs: {a: b, c: d}}]', 'c: d', '/prod/kustomization.yaml c: d'],
    ['configMapGenerator: [{name: a, literals: [A=1, B=2]}]', 'B: ', '/prod/kustomization.yaml B=2'],
    ['configMapGenerator: [{name: a, envs: [app.env]}]', 'fast', '/prod/app.env fast'],
    [
      'patches:\n- patch: |\n    kind: A\n    metadata: {name: a}\n    spec:\n      paused: true\n  target: {}',
      'paused',
      '/prod/kustomization.yaml paused: true',
    ],
    [
      `patches: [{target: {}, patch: '[{"op": "add", "path": "/a", "value": 7}]'}]`,
      '7\napi',
      '/prod/kustomization.yaml 7',
    ],
    [
      replacing('spec.template.spec.containers.0.image'),
      'image: web',
      '/prod/kustomization.yaml spec.template.spec.containers.0.image',
    ],
    ['helmCharts: [{name: c, valuesInline: {size: 2}}]', 'name: a', '/prod/charts/c/templates/a.yaml name: a'],
  ])('%j: %s', (fields, field, expected) => {
    const rendering = overlay(fields);
    expect(rendering.shown(originOf(rendering, field)?.place)).toBe(expected);
  });

  test('the way to a field leads through the entries that name its files', () => {
    const rendering = overlay('');
    const through = originOf(rendering, 'replicas')?.through.map(rendering.shown);
    expect(through).toEqual(['/base/kustomization.yaml web.yaml', '/prod/kustomization.yaml ../base']);
  });

  test.each([
    [replacing('spec.template.spec.containers.0.image'), 'image: web', 'metadata.name /base/web.yaml web'],
    ['helmCharts: [{name: c, valuesInline: {size: 2}}]', 's2', 'size /prod/kustomization.yaml valuesInline'],
  ])('%j names the value that it used', (fields, field, expected) => {
    const rendering = overlay(fields);
    expect(originOf(rendering, field)?.values.map(({ key, place }) => `${key} ${rendering.shown(place)}`)).toEqual([
      expected,
    ]);
  });
});

test.each<[string, string, Files?]>([
  ['- gone.yaml', '/prod/kustomization.yaml gone.yaml'],
  ['- bad.yaml', '/prod/bad.yaml b: c: d', { '/prod/bad.yaml': 'a: 1\nb: c: d\n' }],
  ['', '/base/kustomization.yaml resource', { '/base/kustomization.yaml': 'resource: [a]' }],
  ['images: [{name: a, newTag: 1}]', '/prod/kustomization.yaml newTag: 1'],
  ['patches: [{path: gone.yaml}]', '/prod/kustomization.yaml path: gone.yaml'],
  [
    'patches: [{path: p.yaml}]',
    '/prod/p.yaml name: wbe',
    { '/prod/p.yaml': 'kind: Deployment\nmetadata:\n  name: wbe\n' },
  ],
  ['patches:\n- target: {}\n  patch: |\n    - op: remove\n      path: /a', '/prod/kustomization.yaml path: /a'],
  ['replicas: [{name: wbe}]', '/prod/kustomization.yaml name: wbe'],
  [replacing('spec.nope'), '/prod/kustomization.yaml spec.nope'],
  ['components: [../base]', '/prod/kustomization.yaml ../base'],
])('the failure of %j is at %s', (fields, expected, more) => {
  const { failures, documents, shown } = overlay(fields, more);
  expect([failures.map(({ origin }) => shown(origin?.place)), documents]).toEqual([[expected], []]);
});

test.each([
  [
    '- https://example.com/a.yaml\npatches: [{patch: "{kind: Job, metadata: {name: a}}"}]',
    "cannot read 'https://example.com/a.yaml'",
  ],
  ['helmCharts: [{name: far, repo: "https://example.com"}]', "cannot pull the chart 'far'"],
  ['generators: ["apiVersion: a/v1\\nkind: Vault\\nmetadata: {name: a}"]', 'cannot run the plugin Vault.v1.a/a'],
])('%j is refused by name, and the other objects are built', (fields, start) => {
  const { unknown, failures, documents } = overlay(fields);
  expect([unknown.map(({ message }) => message.slice(0, start.length)), failures, documents.length]).toEqual([
    [start],
    [],
    1,
  ]);
});

test.each([
  'secretGenerator: [{name: a, literals: [A=hunter2, hunter2]}]',
  'patches: [{target: {kind: Secret}, patch: "hunter2: ["}]',
  'secretGenerator: [{name: a, literals: [A=1]}]\nreplacements: [{sourceValue: hunter2, targets: [{select: {name: web}, fieldPaths: [spec.replicas]}]}]',
])('the failure of %j shows no secret', (fields) => {
  expect(overlay(fields).failures.map(({ message }) => message.includes('hunter2'))).toEqual([false]);
});

test('a replacement reaches into a text of JSON', () => {
  const fields = `configMapGenerator: [{name: a, literals: ['a={"host":"old"}']}]
replacements: [{source: {kind: Deployment}, targets: [{select: {kind: Config.*}, fieldPaths: [data.a.host]}]}]`;
  expect(overlay(fields).documents[0]?.text).toContain(`a: '{"host":"web"}'`);
});

test('an env file must be UTF-8, with or without a byte order mark', () => {
  const messagesFor = (bytes: readonly number[]): readonly string[] => {
    const files = {
      '/a/kustomization.yaml': 'secretGenerator: [{name: a, envs: [a.env]}]',
      '/a/a.env': Uint8Array.from(bytes),
    };
    return renderOverlay(filesInMemory(files), '/a').failures.map(({ message }) => message);
  };
  expect(messagesFor([0xef, 0xbb, 0xbf, 65, 61, 0xc3, 0xa4])).toEqual([]);
  expect(messagesFor([0xff, 0xfe, 65, 0, 61, 0])).toEqual([
    'loading KV pairs: env source files: [a.env]: a line has invalid utf8 bytes: a.env: the file is in UTF-16. Save it as UTF-8',
  ]);
});

test('a chart renders on a drive of Windows', () => {
  const texts = { ...BASE, '/prod/kustomization.yaml': 'helmCharts: [{name: c}]' };
  const files = filesInMemory(Object.fromEntries(Object.entries(texts).map(([path, text]) => [`c:${path}`, text])));
  const { failures, documents } = renderOverlay(files, 'c:/prod', { renderChart: loadHelm().renderChartEntry });
  expect([failures, documents.map(({ source }) => source)]).toEqual([[], ['c:/prod/charts/c/templates/a.yaml']]);
});

test('the size of the files that are read has a limit', () => {
  const { failures } = overlay('configMapGenerator: [{name: a, envs: [long.env]}]', {
    '/prod/long.env': 'x'.repeat(100_000_000),
  });
  expect(failures.map(({ message }) => message.split(': ').at(-1))).toEqual([
    'the build reads more than 100 MB of files, which is the limit of this kustomize',
  ]);
});

test('copies of copies end at a limit', () => {
  const doubling = Array.from({ length: 40 }, (_, at) => `- {op: copy, from: /spec, path: /spec/a${at}}\n`).join('');
  const start = `- {op: add, path: /spec/a, value: ${'x'.repeat(100_000)}}\n`;
  const { failures } = overlay('patches: [{target: {}, path: p.yaml}]', { '/prod/p.yaml': start + doubling });
  expect(failures.map(({ message }) => message)).toEqual([
    'the build copies more than 50 MB of values, which is the limit of this kustomize',
  ]);
});

test('the time grows no faster than the numbers of objects, patches and images', async () => {
  const costAt = (size: number): Promise<number> => {
    const each = (line: (name: string) => string): string =>
      Array.from({ length: size }, (_, at) => line(`n${at}`)).join('\n');
    const pod = (name: string): string =>
      `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: ${name}, envFrom: [{configMapRef: {name: ${name}}}]}]}}`;
    const fields = `- pods.yaml\nnamePrefix: x-\nnamespace: a
configMapGenerator:\n${each((name) => `- name: ${name}`)}
images:\n${each((name) => `- {name: ${name}, newTag: a}`)}
patches:\n${each((name) => `- patch: '${pod(name)}'`)}`;
    return costOf(() =>
      expect(overlay(fields, { '/prod/pods.yaml': each((name) => `---\n${pod(name)}`) }).documents).toHaveLength(
        2 * size + 1,
      ),
    );
  };
  expect(await growthOf(400, costAt)).toBeLessThan(MAX_GROWTH);
});
