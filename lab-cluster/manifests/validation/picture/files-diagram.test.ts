// Tests which objects and problems the picture of files has, also while the user types.
import { expect, test } from 'vitest';
import { checkManifest } from '../../../api/check-manifest.ts';
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { yamlOf } from '../../../testing/fixtures/rule-pairs.ts';
import { roleOf } from '../file-role.ts';
import { finished, ManifestReader } from '../manifest-reader.ts';
import { Kustomizations } from '../warnings/kustomizations.ts';
import { type ChosenFiles, drawnObjects, nameKeyOf } from './drawn-objects.ts';
import { filesDiagram, type FilesDiagramOptions } from './files-diagram.ts';
import { LastValid } from './last-valid.ts';

function fileOf(text: string, name = '/app/a.yaml') {
  const reader = new ManifestReader(checkManifest);
  finished(
    reader.read(
      name,
      text,
      roleOf(name, () => undefined),
    ),
  );
  return { text, documents: () => reader.documentsOf(name) };
}

function chosen(text: string, kustomization?: string): ChosenFiles {
  const files = new Map([['/app/a.yaml', fileOf(text)]]);
  if (kustomization !== undefined)
    files.set('/app/kustomization.yaml', fileOf(kustomization, '/app/kustomization.yaml'));
  const sources =
    kustomization === undefined ? { folders: [], loose: ['/app/a.yaml'] } : { folders: ['/app'], loose: [] };
  return { files, kustomizations: new Kustomizations(files), namespace: 'shop', ...sources };
}

function placesIn(files: ChosenFiles, options: Partial<FilesDiagramOptions> = {}) {
  const all = { ...files, nameOf: (file: string) => file, ignored: [], images: new ImageCatalogue(), ...options };
  return filesDiagram(drawnObjects(files), all).problems.map(({ place }) => place);
}

test('gives each namespaced object a namespace, and keeps the last of two with one name', () => {
  const lines = [
    'Namespace n',
    'Namespace n',
    'ConfigMap a',
    'ConfigMap shop/a',
    'ConfigMap n/a',
    'Boat.example.com b',
    'BoatClass.example.com c',
  ];
  const { objects, replaced } = drawnObjects(chosen(yamlOf(lines)));
  expect(objects.map(({ object }) => object.metadata.namespace)).toEqual([undefined, 'shop', 'n', 'shop', undefined]);
  expect(replaced.map(({ later }) => nameKeyOf(later.object))).toEqual(['ConfigMap/shop/a']);
});

test('leaves out the pods of an exported workload, and its uid', () => {
  const owned = (uid: string): string =>
    `ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: ${uid}}]`;
  const lines = [
    'ReplicaSet shop/web uid: u',
    `Pod own ${owned('u')}`,
    `Pod orphan ${owned('v')}`,
    `ConfigMap map ${owned('u')}`,
  ];
  const { objects } = drawnObjects(chosen(yamlOf(lines)));
  expect(objects.map(({ object }) => object.metadata)).toMatchObject(
    ['web', 'orphan', 'map'].map((name) => ({ name, uid: '' })),
  );
});

test.each([
  ['resources: [a.yaml]', []],
  ['resources: [a.yaml]\nsecretGenerator: [{name: s, envs: [gone.env]}]', []],
  ['resources: [a.yaml, gone.yaml]', ['/app']],
])('with %j, the incomplete folders are %j', (kustomization, incomplete) => {
  const drawn = drawnObjects(chosen(yamlOf(['Pod web']), kustomization));
  expect(drawn.incomplete).toEqual(incomplete);
  expect(drawn.objects[0]?.origin?.file).toBe('/app/a.yaml');
});

const POD = yamlOf(['Pod store']);
const SERVICE = yamlOf(['Service stoore']);
const OFF = '# kubelab-ignore-document: selector-matches-nothing\n';

test.each([
  ['no comment', `${POD}---\n${SERVICE}`, [], 1],
  ['a comment in its manifest', `${POD}---\n${OFF}${SERVICE}`, [], 0],
  ['a comment in the manifest before', `${OFF}${POD}---\n${SERVICE}`, [], 1],
  ['a comment in the next manifest', `${SERVICE}---\n${OFF}${POD}`, [], 1],
  ['a comment about another warning', `${POD}---\n# kubelab-ignore-file: port-taken\n${SERVICE}`, [], 1],
  ['a setting', `${POD}---\n${SERVICE}`, ['selector-matches-nothing'], 0],
])('counts the problems of a Service with %s', (_name, text, ignored, count) => {
  expect(placesIn(chosen(text), { ignored })).toHaveLength(count);
});

test('a stored object counts unless a file replaces it', () => {
  const stored = drawnObjects(chosen(POD)).objects.map(({ object }) => object);
  expect(placesIn(chosen(SERVICE), { stored })).toHaveLength(1);
  expect(placesIn(chosen(yamlOf(['Service stoore', 'Pod store podLabels: {app: stoore}'])), { stored })).toEqual([]);
});

test('a rendered value leads to the one line in which it is written', () => {
  const text = `${POD}---\n${SERVICE}`;
  const placesWith = (isOff: boolean) => {
    const writtenAt = ({ start, end }: { start: number; end: number }) => {
      expect(text.slice(start, end)).toMatch(/^(?:selector|stoore)$/);
      return { file: 'values.yaml', text: 'password: a\napp: stoore\nb: c', start: 17, end: 23, isOff: () => isOff };
    };
    return placesIn({ ...chosen(text), files: new Map([['/app/a.yaml', { ...fileOf(text), writtenAt }]]) });
  };
  expect(placesWith(false)).toMatchObject([
    { file: 'values.yaml', line: 2, excerpt: { lines: ['app: stoore'], start: 5, end: 11 } },
  ]);
  expect(placesWith(true)).toEqual([]);
});

test.each([
  ['an invalid manifest', yamlOf(['ConfigMap a', 'ConfigMap b data: 1']), ['a', 'b'], 1],
  ['an invalid manifest after a removed one', yamlOf(['ConfigMap b data: 1']), ['b'], 1],
  ['a half-typed manifest', `${yamlOf(['ConfigMap a'])}---\napiVer`, ['a', 'b'], 1],
  ['a comment in place of a manifest', `${yamlOf(['ConfigMap a'])}---\n# gone`, ['a'], 0],
  ['a renamed manifest', yamlOf(['ConfigMap a', 'ConfigMap c']), ['a', 'c'], 0],
])('keeps the right cards with %s', (_name, text, names, count) => {
  const last = new LastValid();
  last.of('a.yaml', fileOf(yamlOf(['ConfigMap a', 'ConfigMap b'])));
  const { file, kept } = last.of('a.yaml', fileOf(text));
  const objects = file.documents().flatMap(({ document }) => document.content.objects);
  expect(objects.map(({ object }) => object.metadata.name)).toEqual(names);
  expect(kept).toHaveLength(count);
});
